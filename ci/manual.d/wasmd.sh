# No chain, but wasmd is built and on the PATH.
# shellcheck shell=bash disable=SC2154 # root

# Go keeps its settings and modules in the real home.
engine/build() { HOME=$REAL_HOME "$root/engine/build" "$@"; }
scripts/localnet() { "$root/scripts/localnet" --port-offset "$PORT_OFFSET" "$@"; }

# has_block HOST:PORT HEIGHT: whether this node has executed that block.
has_block() { [[ $(curl --silent --max-time 5 "http://$1/block_results?height=$2") = *'"result"'* ]]; }

# shift_ports VARIABLE...: adds the port offset to HOST:PORT, for ports that ci/manual does not know.
shift_ports() {
    local -n endpoint
    for endpoint in "$@"; do endpoint=${endpoint%:*}:$((${endpoint##*:} + PORT_OFFSET)); done
}

[ -n "${WASMD:-}" ] || engine/build mars
WASMD=$(cd "$root" && realpath "${WASMD:-engine/bin/wasmd}")
export WASMD TMPDIR=$MANUAL_FOLDER PATH=$PATH:${WASMD%/*}
