# The people in the validator's guide: the coordinator; Alice, who launches with a remote signer; and Bob, who joins the
# running chain with a key file. Both lose their machines.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=tests/manual/setups/wasmd.sh
source "$root/tests/manual/setups/wasmd.sh"
engine/build --node
PATH=$(HOME=$REAL_HOME "$root/ci/bootstrap/tools" tmkms):$PATH
PATH=$root/engine/bin:$PATH KEYRING=test metrics=127.0.0.1:$((26670 + PORT_OFFSET))

prepare_for_signer() {
    listen=tcp://127.0.0.1:$((26659 + PORT_OFFSET))
    cp "$node/config/priv_validator_key.json" .
    # The gentx must get the key that the signer reports.
    unset pubkey
}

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
    alice_home=$node alice_key=$pubkey signer_process=${manual_servers[0]} alice_process=${manual_servers[1]}
    [ "$(marschaind comet show-validator --home "$node" | jq .key)" != "$(jq .key <<<"$pubkey")" ] ||
        { echo "the node still has the signer's key"; return 1; }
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
    local digest
    digest=$(jq --raw-output .key <<<"$pubkey" | base64 --decode | sha256sum)
    curl --silent "$trusted_a/block?height=$1" | jq --exit-status --arg address "${digest:0:40}" \
        'any(.result.block.last_commit.signatures[]; .validator_address == ($address | ascii_upcase))'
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

# stop_server PROCESS: stops one that is not the most recent.
stop_server() {
    manual_servers+=("$1")
    stop_background
}

start_alice() { serve "exec marschaind start --home ${node@Q}" "$1"; }

# Continues the page with Alice, who has two backups. In the early one she has nearly all the stake, so a node that
# starts from it votes at once, on blocks that she has signed since. Then Bob gets enough to go on without her.
lose_signer() {
    node=$alice_home pubkey=$alice_key trusted_a=http://127.0.0.1:$((26667 + PORT_OFFSET))
    stop_server "$alice_process"
    cp --archive "$node/data" ~/early-backup
    start_alice "has_block 127.0.0.1:$((26657 + PORT_OFFSET)) $(($(latest_height) + 3))"
    with_key tx staking delegate "$(with_key keys show bob --address --bech val)" 10000000000000uxms --from deployer \
        --chain-id "$chain_id" --node "$trusted_a" --gas 500000 --gas-prices 0.08uxms --yes
    until curl --silent "$trusted_a/status" | jq --exit-status '.result.validator_info.voting_power | tonumber > 1e7'; do sleep 1; done
    wait_for_signature
    stop_background
    stop_server "$signer_process"
    mv "$node/data" ~/late-backup
    mv ~/kms/log ~/lost-log
    rm ~/kms/state/consensus.json
}

# signed_heights LOG: prints the height of each proposal and vote that tmkms has signed, from the lowest.
signed_heights() { sed --quiet -E 's|.* signed .* at h/r/s ([0-9]+)/.*|\1|p' "$1" | sort --numeric-sort; }

nothing_is_signed_twice() {
    local last first
    last=$(signed_heights ~/lost-log | tail --lines 1) first=$(signed_heights ~/kms/log | sed --quiet 1p)
    [[ -z $first || $first -gt ${last:?} ]] || { echo "the new signer signed at $first, and the lost one up to $last"; return 1; }
}

check_new_signer() {
    # If the chain had stopped, the lost signer could have signed the block after the latest.
    ! has_block "${trusted_a#http://}" $(($(jq --raw-output .height ~/kms/state/consensus.json) - 1)) ||
        { echo "the signer's state does not rule out the next block"; return 1; }
    serve 'tmkms start --config ~/kms/tmkms.toml &>>~/kms/log' "grep 'added consensus' ~/kms/log"

    # Alice does not wait, so only the signer's state protects her.
    mv ~/early-backup "$node/data"
    start_alice "grep -E 'height regression| signed .* at h/r/s' ~/kms/log"
    # A node that is repeating a refused request is slow to stop.
    kill -KILL "${manual_servers[-1]}"
    wait "${manual_servers[-1]}" || true
    unset 'manual_servers[-1]'
    nothing_is_signed_twice

    rm --recursive "${node:?}/data"
    mv ~/late-backup "$node/data"
    until has_block "${trusted_a#http://}" "$(jq --raw-output .height ~/kms/state/consensus.json)"; do sleep 1; done
    start_alice "[ -n \"\$(signed_heights ~/kms/log)\" ]"
    wait_for_signature
    nothing_is_signed_twice
    marschaind query evidence list --node "$trusted_a" --home "$node" --output json | jq --exit-status '.evidence | length == 0'
}
