# No chain, but `hyperlane/run`, whose `dev` gets this page's ports and keeps a copy of its output.
# shellcheck shell=bash disable=SC2154 # root
hyperlane/run() {
    if [ "$1" = dev ]; then
        "$root/hyperlane/run" "$@" --port-offset "$PORT_OFFSET" | tee dev.log
    else
        "$root/hyperlane/run" "$@"
    fi
}

# eventually COMMAND...: waits until a command succeeds.
eventually() {
    local deadline=$((SECONDS + 600))
    until "$@"; do
        [ $SECONDS -lt $deadline ] || { cat dev.log; echo "timed out waiting for: $*"; return 1; }
        sleep 0.2
    done
}

reported() { eventually grep --quiet --fixed-strings "$1" dev.log; }

# is_signed INDEX: whether five validators of an anvil chain have published this checkpoint.
is_signed() { [ "$(find ~/.marsd/hyperlane/checkpoints -name "$1_with_id.json" | wc --lines)" = 5 ]; }
