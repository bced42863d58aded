# Provides what ci/compose needs on a machine that lacks it: a private docker engine (only as root),
# docker compose, and the base image. Downloads are kept in target/compose; nothing is installed.
#
# The caller sources lib.sh first and sets `work` to a temporary folder. It calls provide_docker,
# and remove_docker when it exits.
#
# shellcheck shell=bash disable=SC2154 # root and work

cache=${CARGO_TARGET_DIR:-$root/target}/compose
compose_version=2.40.1
image=debian:bookworm-slim
cgroup=mars-compose-$$
private_engine='' own_image=''

provide_docker() {
    mkdir -p "$cache" "$work/config/cli-plugins"
    export DOCKER_CONFIG=$work/config
    timeout 20 docker info >/dev/null 2>&1 || start_engine
    say "docker engine $(docker version --format '{{.Server.Version}}')${private_engine:+, started for this check}"
    docker compose version >/dev/null 2>&1 || install_compose
    say "$(docker compose version)"
    if ! docker image inspect "$image" >/dev/null 2>&1; then
        create_image
        own_image=yes
    fi
}

# Removes the image and stops the engine, if provide_docker created them.
remove_docker() {
    local code=0
    [ -z "$own_image" ] || docker image rm "$image" >/dev/null || code=1
    if [ -n "$private_engine" ]; then
        kill "$private_engine" 2>/dev/null || true
        wait "$private_engine" || true
        # dockerd leaves the mounts of its network namespaces and its empty cgroups behind.
        awk -v work="$work/" 'index($2, work) == 1 { print $2 }' /proc/mounts | sort --reverse | xargs --no-run-if-empty umount || code=1
        find /sys/fs/cgroup -depth -type d -path "*/$cgroup*" -exec rmdir {} + || code=1
    fi
    return $code
}

# apt_get ARG...: runs apt-get with its own lists and archives in $cache, without changing the system.
apt_get() {
    mkdir -p "$cache/apt/lists/partial" "$cache/apt/archives/partial"
    apt-get --quiet --quiet --option Dir::State::lists="$cache/apt/lists" --option Dir::Cache="$cache/apt" \
        --option APT::Sandbox::User=root "$@"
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

install_compose() {
    local prefix=$cache/compose-$compose_version
    if [ ! -e "$prefix/bin/docker-compose" ]; then
        command -v micromamba >/dev/null || die "docker compose is missing; install it, or put micromamba on the PATH"
        say "downloading docker compose from conda-forge"
        micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge --no-deps \
            "docker-compose=$compose_version" >&2
    fi
    cp "$prefix/bin/docker-compose" "$work/config/cli-plugins/"
}

create_image() {
    local mirror debootstrap
    ! timeout 60 docker pull --quiet "$image" >/dev/null 2>&1 || return 0
    if [ ! -e "$cache/bookworm.tar" ]; then
        # shellcheck disable=SC2016 # apt-get expands this one
        mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Codename: bookworm' | head --lines 1)
        [ -n "$mirror" ] || die "cannot pull $image, and cannot create it because no package source for bookworm is configured"
        debootstrap=$(command -v debootstrap) || {
            unpack debootstrap
            debootstrap=$cache/debootstrap/usr/sbin/debootstrap
            export DEBOOTSTRAP_DIR=$cache/debootstrap/usr/share/debootstrap
        }
        say "creating $image"
        "$debootstrap" --variant=minbase bookworm "$work/root" "$mirror" >"$work/debootstrap.log" 2>&1 ||
            die "debootstrap failed: $(tail --lines 1 "$work/debootstrap.log")"
        rm -rf "$work/root"/var/cache/apt/archives/*.deb "$work/root"/var/lib/apt/lists/*
        tar --directory "$work/root" --create --file "$cache/bookworm.tar.new" .
        mv "$cache/bookworm.tar.new" "$cache/bookworm.tar"
        rm -rf "$work/root"
    fi
    docker import "$cache/bookworm.tar" "$image" >/dev/null
}
