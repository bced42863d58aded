# Creates stand-ins for the base images of engine/Dockerfile, on a Debian machine that cannot pull them. It is part of
# docker.sh. Each has the toolchain that its tag names, and no program that the official image lacks.
#
# shellcheck shell=bash disable=SC2154 # the variables of docker.sh

debian=debian:bookworm-slim
certificates=/etc/ssl/certs/ca-certificates.crt

# create_stand_in IMAGE: Debian's must come first, because the others extend it.
create_stand_in() {
    local version=${1#*:}
    say "creating a stand-in for $1"
    case $1 in
        "$debian") create_debian ;;
        golang:*-bookworm | rust:*-bookworm | node:*-bookworm-slim) "create_${1%:*}" "$1" "${version%%-*}" ;;
        *) die "there is no stand-in for $1" ;;
    esac
}

create_debian() {
    local mirror debootstrap
    if [ ! -e "$cache/bookworm.tar" ]; then
        # shellcheck disable=SC2016 # apt-get expands this one
        mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Codename: bookworm' | head --lines 1)
        [ -n "$mirror" ] || die "cannot create $debian, because no package source for bookworm is configured"
        debootstrap=$(command -v debootstrap) || {
            unpack debootstrap
            debootstrap=$cache/debootstrap/usr/sbin/debootstrap
            export DEBOOTSTRAP_DIR=$cache/debootstrap/usr/share/debootstrap
        }
        "$debootstrap" --variant=minbase bookworm "$work/root" "$mirror" >"$work/debootstrap.log" 2>&1 ||
            die "debootstrap failed: $(tail --lines 1 "$work/debootstrap.log")"
        rm -rf "$work/root"/var/cache/apt/archives/*.deb "$work/root"/var/lib/apt/lists/*
        tar --directory "$work/root" --create --file "$cache/bookworm.tar.new" .
        mv "$cache/bookworm.tar.new" "$cache/bookworm.tar"
        rm -rf "$work/root"
    fi
    docker import "$cache/bookworm.tar" "$debian" >/dev/null
}

# extend IMAGE FOLDER PACKAGES SCRIPT [OPTION...]: adds packages to Debian, and runs a script that installs the toolchain
# from FOLDER. The image trusts this machine's certificates, as a package mirror may require. The options are for `docker run`.
extend() {
    local container
    container=$(docker create --network host --volume "$2:/mnt:ro" --volume "$certificates:/run/certificates:ro" "${@:5}" \
        "$debian" bash -euo pipefail -c "
            ${3:+apt-get update; apt-get install --yes --no-install-recommends $3}
            install -D --mode 644 /run/certificates $certificates
            cd /mnt
            $4")
    docker start --attach "$container" >"$work/extend.log" 2>&1 || {
        docker rm "$container" >/dev/null
        die "cannot create $1: $(tail --lines 3 "$work/extend.log")"
    }
    docker commit "$container" "$1" >/dev/null
    docker rm "$container" >/dev/null
}

create_golang() {
    [[ $(go env GOVERSION) = "go$2".* ]] || die "the stand-in for $1 needs Go $2, found $(go env GOVERSION)"
    extend "$1" "$(go env GOROOT)" 'gcc libc6-dev' \
        'cp --recursive . /usr/local/go; ln --symbolic /usr/local/go/bin/go /usr/local/bin' --env GOTOOLCHAIN=local
}

# With the components of rustup's minimal profile.
create_rust() {
    [[ $(rustc --version) = "rustc $2 "* ]] || die "the stand-in for $1 needs Rust $2, found $(rustc --version)"
    extend "$1" "$(rustc --print sysroot)" 'gcc libc6-dev xz-utils' \
        "cut --delimiter : --fields 2 lib/rustlib/manifest-{cargo,rustc,rust-std}-$(rustc --print host-tuple) |
            xargs cp --recursive --parents --target-directory /usr/local"
}

create_node() {
    [ -e "$cache/nodejs-$2/bin" ] ||
        micromamba create --quiet --yes --prefix "$cache/nodejs-$2" --override-channels --channel conda-forge "nodejs=$2" >&2
    extend "$1" "$cache/nodejs-$2" '' \
        'cp --archive . /opt/node; ln --symbolic /opt/node/bin/{node,npm,npx} /usr/local/bin' \
        --env NODE_EXTRA_CA_CERTS=$certificates
}
