# No chain, but wasmd is built and on the PATH.
# shellcheck shell=bash disable=SC2154 # root

# Go keeps its settings and modules in the real home.
engine/build() { HOME=$REAL_HOME "$root/engine/build" "$@"; }
scripts/localnet() { "$root/scripts/localnet" --port-offset "$PORT_OFFSET" "$@"; }

# has_block HOST:PORT HEIGHT: whether this node has executed that block.
has_block() { [[ $(curl --silent --max-time 5 "http://$1/block_results?height=$2") = *'"result"'* ]]; }

# use_ports HOME N: moves a new node to the loopback address, and adds the port offset and N to its ports.
use_ports() {
    local port
    for port in 26656 26657 9090 1317; do
        sed --in-place -E "s/(0\.0\.0\.0|127\.0\.0\.1|localhost):$port\"/127.0.0.1:$((port + PORT_OFFSET + $2))\"/" "$1"/config/*.toml
    done
    # A strict address book refuses loopback addresses. Nodes need the book to find each other again, because CometBFT
    # stops redialing a persistent peer if it loses the new connection while that peer is still shutting down.
    sed --in-place '/^addr_book_strict/s/true/false/' "$1"/config/config.toml
}

[ -n "${WASMD:-}" ] || engine/build mars
WASMD=$(cd "$root" && realpath "${WASMD:-engine/bin/wasmd}")
export WASMD TMPDIR=$MANUAL_FOLDER PATH=$PATH:${WASMD%/*}
