# Checks for the tools that the scripts cannot install themselves. Source it after lib.sh.
# scripts/start uses it, so it must work with Bash 3.2 and without GNU tools.
#
# shellcheck shell=bash disable=SC2154 # root comes from lib.sh

has() { command -v "$1" >/dev/null; }

# at_least VERSION MINIMUM: compares versions such as 1.25.3.
at_least() { [ "$(printf '%s\n' "$1" "$2" | sort -t . -k 1,1n -k 2,2n -k 3,3n | sed -n 1p)" = "$2" ]; }

# unmet PREREQUISITE: prints what the user must install, or nothing.
unmet() {
    local found needed
    case $1 in
        rust)
            needed=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' "$root/Cargo.toml")
            # In the repository, where rustup installs the pinned version.
            ! has cargo || found=$(cd "$root" && cargo --version | cut -d ' ' -f 2) || true
            at_least "${found:-0}" "$needed" || echo "Rust $needed, through rustup${found:+ (found $found)}"
            ;;
        node)
            ! has node || found=$(node --version | tr -d v)
            case ${found-} in 20.*) needed=20.19 ;; *) needed=22.12 ;; esac
            at_least "${found:-0}" $needed || echo "Node.js 20.19+ or 22.12+${found:+ (found $found)}"
            has npm || echo npm
            ;;
        go)
            # shellcheck source=../../engine/go.sh
            (source "$root/engine/go.sh" && unmet_go)
            ;;
        cc) has cc || echo "a C compiler (cc)" ;;
        linux) [ "$(uname -s)" = Linux ] || echo "Linux (found $(uname -s))" ;;
        *) has "$1" || echo "$1" ;;
    esac
}

# require PREREQUISITE...: exits with a list of all that are missing. Each is rust, node, go, cc, linux, or the name of
# a command.
require() {
    local prerequisite missing
    missing=$(for prerequisite in "$@"; do unmet "$prerequisite"; done | sed 's/^/  - /')
    [ -z "$missing" ] || die "missing prerequisites:"$'\n'"$missing"
}

# Requires what every check needs.
require_test_tools() { require linux rust cc node make xz curl jq flock ps; }
