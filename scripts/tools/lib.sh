# What all bash scripts of this repository share. Source it before changing the directory:
#
#   source "$(dirname "${BASH_SOURCE[0]}")/tools/lib.sh"
#
# shellcheck shell=bash

# The repository's folder.
# shellcheck disable=SC2034 # for the scripts that source this file
root=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# The prefix of messages. A script whose file name says little, such as `run`, sets another one.
script_name=${0##*/}
case $0 in /*) script_file=$0 ;; *) script_file=$PWD/$0 ;; esac

# say TEXT: prints a message to standard error.
say() { echo "$script_name: $*" >&2; }

# die TEXT: prints a message and exits with code 1.
die() { say "$*"; exit 1; }

# misuse TEXT: reports a wrong command line and exits with code 2.
misuse() { say "$* (see --help)"; exit 2; }

# The next three replace tools that macOS lacks, for scripts/start and the scripts that it calls.

# absolute PATH: prints the absolute form of a path, which need not exist.
absolute() { case $1 in /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac; }

# lock [-n] DESCRIPTOR: locks an open file until it is closed. With -n, fails instead of waiting.
lock() {
    if command -v flock >/dev/null; then flock "$@"; return; fi
    perl -MFcntl=:flock -e 'open(my $file, ">&=", pop) or die "$!\n"; exit !flock($file, LOCK_EX | (@ARGV ? LOCK_NB : 0))' -- "$@"
}

# fingerprint: prints a checksum of the files on standard input, whose names each end with a zero byte.
fingerprint() { xargs -0 cksum | LC_ALL=C sort | cksum; }

# npm_install FOLDER [--no-dev]: installs the packages of a lockfile, unless they are installed already. FOLDER is
# relative to the repository. Simultaneous runs wait for each other.
npm_install() (
    local option=--include=dev stamp=.installed.json installed
    [ "${2-}" != --no-dev ] || option=--omit=dev stamp=.installed-no-dev.json
    [[ $1 != *hyperlane || -z ${MARS_WITHOUT_HYPERLANE-} ]] || die "this check must not install the packages of $1"
    cd "$root/$1" || exit
    exec 8>.install.lock
    lock 8
    for installed in .installed.json "$stamp"; do
        ! cmp -s package-lock.json "node_modules/$installed" || exit 0
    done
    say "installing the packages of $1"
    npm ci "$option" --no-audit --no-fund --loglevel=error && cp package-lock.json "node_modules/$stamp"
)

# require_free_port PORT: exits if a process listens on this port.
require_free_port() {
    ! (: <"/dev/tcp/127.0.0.1/$1") 2>/dev/null || die "port $1 is in use; stop the process that uses it, or pass --port-offset"
}

# usage: prints the comment at the top of the script.
usage() { awk 'NR == 1 { next } !/^#/ { exit } { sub(/^# ?/, ""); print }' "$script_file"; }
