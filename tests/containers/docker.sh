# Provides what tests/containers/run needs on a machine that lacks it: a private docker engine (only as root),
# compose, buildx and the base images. Downloads are kept in target/compose; nothing is installed.
#
# The caller sources lib.sh first and sets `work` to a temporary folder. It calls provide_docker,
# and remove_docker when it exits.
#
# shellcheck shell=bash disable=SC2154 # root and work

cache=${CARGO_TARGET_DIR:-$root/target}/compose
cgroup=mars-compose-$$
private_engine='' stand_ins=()

provide_docker() {
    local image
    mkdir -p "$cache" "$work/config/cli-plugins"
    export DOCKER_CONFIG=$work/config
    timeout 20 docker info >/dev/null 2>&1 || start_engine
    say "docker engine $(docker version --format '{{.Server.Version}}')${private_engine:+, started for this check}"
    provide_plugin compose
    provide_plugin buildx
    for image in $(base_images); do provide_image "$image"; done
}

# Prints the network through which builds download their dependencies. A private engine has only the host's.
build_network() { if docker network inspect bridge >/dev/null 2>&1; then echo default; else echo host; fi; }

base_images() { awk '$1 == "FROM" && $2 ~ /:/ { print $2 }' "$root"/{engine/,contracts.}Dockerfile | sort --unique; }

provide_image() {
    if docker image inspect "$1" >/dev/null 2>&1; then
        say "the engine already has $1"
    elif [ "${MARS_STAND_INS-}" = yes ]; then
        create_stand_in "$1"
        stand_ins+=("$1")
    else
        docker pull --quiet "$1" >&2 || die "cannot pull $1; without a registry, set MARS_STAND_INS=yes"
    fi
}

# Removes the stand-ins, which have the official names, and stops a private engine.
remove_docker() {
    local code=0
    [ ${#stand_ins[@]} = 0 ] || docker image rm "${stand_ins[@]}" >/dev/null || code=1
    if [ -n "$private_engine" ]; then
        kill "$private_engine" 2>/dev/null || true
        wait "$private_engine" || true
        # dockerd leaves the mounts of its network namespaces and its empty cgroups behind.
        awk -v work="$work/" 'index($2, work) == 1 { print $2 }' /proc/mounts | sort --reverse | xargs --no-run-if-empty umount || code=1
        find /sys/fs/cgroup -depth -type d -path "*/$cgroup*" -exec rmdir {} + || code=1
    fi
    return $code
}

# apt_get ARG...: runs apt-get with its own lists and archives in $cache. It does not change the system, so it need
# not take dpkg's lock, which an installation may be holding.
apt_get() {
    mkdir -p "$cache/apt/lists/partial" "$cache/apt/archives/partial"
    apt-get --quiet --quiet --option Dir::State::lists="$cache/apt/lists" --option Dir::Cache="$cache/apt" \
        --option APT::Sandbox::User=root --option Debug::NoLocking=true "$@"
}

# unpack PACKAGE: unpacks PACKAGE and its missing dependencies into $cache/PACKAGE.
unpack() {
    [ ! -e "$cache/$1" ] || return 0
    command -v apt-get >/dev/null || die "$1 is missing and cannot be downloaded without apt-get; install it first"
    say "downloading $1"
    rm -rf "$cache/apt" "$cache/$1.new"
    apt_get update
    apt_get install --no-install-recommends --download-only --yes "$1" >/dev/null
    for package in "$cache"/apt/archives/*.deb; do dpkg --extract "$package" "$cache/$1.new"; done
    mv "$cache/$1.new" "$cache/$1"
    rm -rf "$cache/apt"
}

start_engine() {
    [ "$(id -u)" = 0 ] || die "no docker engine is running, and only root can start one"
    if ! command -v dockerd >/dev/null; then
        unpack docker.io
        export PATH=$PATH:$cache/docker.io/usr/sbin:$cache/docker.io/usr/bin:$cache/docker.io/sbin
        # Containers find each other by name with the help of iptables, each in its own network.
        local libraries
        libraries=$cache/docker.io/usr/lib/$(uname -m)-linux-gnu
        ln -sf xtables-nft-multi "$cache/docker.io/usr/sbin/iptables"
        set -- env LD_LIBRARY_PATH="$libraries" XTABLES_LIBDIR="$libraries/xtables"
    fi
    # Without iptables and the default bridge, the host's firewall and network stay unchanged; docker-proxy
    # serves the published ports.
    export DOCKER_HOST=unix://$work/docker.sock
    setsid "$@" dockerd --host "$DOCKER_HOST" --data-root "$work/data" --exec-root "$work/exec" --pidfile "$work/dockerd.pid" \
        --cgroup-parent "/$cgroup" --bridge none --iptables=false --ip6tables=false --ip-forward=false >"$work/dockerd.log" 2>&1 &
    private_engine=$!
    for _ in $(seq 100); do
        ! docker info >/dev/null 2>&1 || return 0
        kill -0 "$private_engine" 2>/dev/null || break
        sleep 0.2
    done
    tail --lines 5 "$work/dockerd.log" >&2
    die "dockerd did not start"
}

provide_plugin() {
    local folder
    if ! docker "$1" version >/dev/null 2>&1; then
        folder=$("$root/ci/bootstrap/tools" "docker-$1")
        cp "$folder/docker-$1" "$work/config/cli-plugins/"
    fi
    say "$(docker "$1" version)"
}

# The rest creates stand-ins for the base images of our Dockerfiles, on a Debian machine that cannot pull them. Each
# has the toolchain that its tag names, and no binary that the official image lacks.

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
    container=$(docker create --network host --volume "$2:/mnt:ro" --volume "$certificates:/run/certificates:ro" \
        --env NODE_EXTRA_CA_CERTS=$certificates "${@:5}" "$debian" bash -euo pipefail -c "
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

# With the components of rustup's minimal profile. It has no rustup, so it also has rust-src, which a build would add.
create_rust() {
    local source
    source=$(realpath "$("$root/ci/bootstrap/tools" rust-src)/rust-src")
    [[ $(rustc --version) = "rustc $2 "* ]] || die "the stand-in for $1 needs Rust $2, found $(rustc --version)"
    extend "$1" "$(rustc --print sysroot)" 'gcc libc6-dev xz-utils' \
        "cut --delimiter : --fields 2 lib/rustlib/manifest-{cargo,rustc,rust-std}-$(rustc --print host-tuple) |
            xargs cp --recursive --parents --target-directory /usr/local
        mkdir --parents /usr/local/lib/rustlib/src/rust
        cp --recursive /run/library /usr/local/lib/rustlib/src/rust" --volume "$source:/run/library:ro"
}

create_node() {
    [ -e "$cache/nodejs-$2/bin" ] ||
        micromamba create --quiet --yes --prefix "$cache/nodejs-$2" --override-channels --channel conda-forge "nodejs=$2" >&2
    extend "$1" "$cache/nodejs-$2" '' \
        'cp --archive lib /usr/local; cp --archive bin/{node,npm,npx} /usr/local/bin'
}
