# The other people in the validator's guide: the coordinator, and Bob, who joins the running chain.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=ci/manual.d/wasmd.sh
source "$root/ci/manual.d/wasmd.sh"
engine/build --node
PATH=$root/engine/bin:$PATH KEYRING=test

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
    pubkey=$(marschaind comet show-validator --home "$node")
}

has_caught_up() { [[ $(curl --silent "http://127.0.0.1:$((26667 + PORT_OFFSET))/status") = *'"catching_up":false'* ]]; }

wait_for_validator() {
    local validator
    validator=$(with_key keys show "$moniker" --address --bech val)
    until marschaind query staking validator "$validator" --node "$trusted_a" --home "$node"; do sleep 2; done
}
