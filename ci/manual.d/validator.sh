# The other people in the validator's guide: the coordinator, and Bob, who joins the running chain.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=ci/manual.d/wasmd.sh
source "$root/ci/manual.d/wasmd.sh"
engine/build --node
PATH=$root/engine/bin:$PATH KEYRING=test metrics=127.0.0.1:$((26670 + PORT_OFFSET))

draft_genesis() {
    local name
    for name in deployer bob; do with_key keys add $name; done
    cat >chain.toml <<EOF
chain_id = "$chain_id"
chain_name = "practice"
bech32_prefix = "mars"
network_type = "devnet"
genesis_time = "$(date --utc +%FT%TZ)"
artifacts = "artifacts"
deployer = "$(with_key keys show deployer --address)"
operators = ["$(with_key keys show "$moniker" --address)"]
accounts = ["$(with_key keys show bob --address)"]
stake = "100000XMS"
fee_money = "5000XMS"
fee_vouchers = ["transfer/channel-0/uusdc"]
EOF
    marsd chain genesis chain.toml --out .
    use_ports "$node" 0
}

# A devnet would jail Bob while he restores his node.
tolerate_outages() { sed --in-place '/"signed_blocks_window"/s/"30"/"20000"/' launch/genesis.json; }

# Continues the page with a second node, whose only peer is the first.
become_bob() {
    # The first is a public node, and takes USDC.
    curl --silent --fail "http://127.0.0.1:$((1317 + PORT_OFFSET))/cosmos/base/node/v1beta1/config" | grep ibc/8E27BA2D
    peers=$(marschaind comet show-node-id --home "$node")@127.0.0.1:$((26656 + PORT_OFFSET))
    trusted_a=http://127.0.0.1:$((26657 + PORT_OFFSET))
    trusted_b=$trusted_a moniker=bob node=~/bob
    marschaind init $moniker --chain-id "$chain_id" --home "$node"
    use_ports "$node" 10
    set_config p2p.persistent_peers "$peers"
    set_config instrumentation.prometheus true
    set_config instrumentation.prometheus_listen_addr "$metrics"
    pubkey=$(marschaind comet show-validator --home "$node")
}

has_caught_up() { [[ $(curl --silent "http://127.0.0.1:$((26667 + PORT_OFFSET))/status") = *'"catching_up":false'* ]]; }

# has_metric SUFFIX: whether Bob's node has the metric of the alert rules whose name ends like this.
has_metric() {
    curl --silent "http://$metrics/metrics" | grep "^$(grep --only-matching --max-count 1 "\w*$1" launch/services/node-alerts.yml){"
}

wait_for_validator() {
    local validator
    validator=$(with_key keys show "$moniker" --address --bech val)
    until marschaind query staking validator "$validator" --node "$trusted_a" --home "$node"; do sleep 2; done
}

latest_height() { curl --silent "$trusted_a/status" | jq --raw-output .result.sync_info.latest_block_height; }

# has_signed HEIGHT: whether this block has the signature of the page's node for the one before it.
has_signed() {
    curl --silent "$trusted_a/block?height=$1" | jq --exit-status --slurpfile key "$node/config/priv_validator_key.json" \
        'any(.result.block.last_commit.signatures[]; .validator_address == $key[0].address)'
}

wait_for_signature() {
    local start
    start=$(latest_height)
    until has_block "${trusted_a#http://}" $((start + 3)) && has_signed "$(latest_height)"; do sleep 0.5; done
}

move_to_another_disk() {
    mkdir ~/disk
    mv "$node"/{data,wasm} ~/disk
    ln --symbolic ~/disk/{data,wasm} "$node"
}

sign_a_block() {
    serve "marschaind start --home ${node@Q}" has_caught_up
    wait_for_signature
    stop_background
}

sign_only_from_state() {
    local first
    first=$(jq --raw-output .height "$node/data/priv_validator_state.json")
    serve "marschaind start --home ${node@Q}" has_caught_up
    wait_for_signature
    # The alert's metric exists only once a validator has missed a block.
    has_metric missed_blocks
    [ "$(has_signed "$first")" = false ] || { echo "the node signed a block below $first"; return 1; }
}
