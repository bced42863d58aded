# The drill of docs/operate/halt.md: four validators with the protocol, a second chain and Hermes. The page's reader
# operates mars-0.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=tests/manual/lib/halt.sh
source "$root/tests/manual/lib/halt.sh"
net=~/net base=$((27000 + PORT_OFFSET)) chain_id=mars-local-1
node=$net/mars-0 rpc=127.0.0.1:$base mars=127.0.0.1:$((base + 30)) orbit=127.0.0.1:$((base + 80))
usdc=ibc/8E27BA2D5493AF5636760E354E46004562C46AB7EC0CC4C1CA14E9E20E2545B5
export MARSD_HOME=$net/client

network() { HOME=$REAL_HOME "$root/scripts/network" "$@" --home "$net" --port-offset "$PORT_OFFSET"; }
on_orbit() { orbitd "$@" --keyring-backend test --home "$net/orbit-keys"; }

# balance REST ADDRESS DENOM
balance() { get "$1/cosmos/bank/v1beta1/balances/$2/by_denom?denom=$3" .balance.amount; }

# send_home AMOUNT TIMEOUT: the holder sends USDC to the chain that issues it.
send_home() { marsd tx ibc transfer "$remote" "$1" --channel channel-0 --expires "$2" --from trader --gas-prices 0.1uxms --yes; }

# start_nodes NUMBER...: together, because each waits for a peer.
start_nodes() {
    local number job jobs=()
    for number in "$@"; do network start "mars-$number" & jobs+=($!); done
    for job in "${jobs[@]}"; do wait "$job"; done
}

vote_yes() { transact "$(yes_to 1)"; }

halt_with_transfers_under_way() {
    local number
    payer=$(operator)
    holder=$(awk '$2 == "trader" { print $3 }' "$root/packages/marsd/assets/accounts")
    remote=$(on_orbit keys add holder --output json | jq --raw-output .address)
    marsd tx treasury mint 1000USDC --from trader --yes
    marsd tx token to-coins 5000000XMS --recipient "$payer" --from staker --yes
    usdc_before=$(balance "$mars" "$holder" $usdc)

    # Unless a keeper casts the bond's vote, the validators inherit it.
    network kill keeper
    transact "$(spending_proposal)"
    for number in 0 1 2 3; do node=$net/mars-$number vote_yes; done
    network pause relayer
    send_home 1USDC 2h
    # This one expires, because the next proposal's vote takes as long.
    send_home 20USDC 2m
    transact "$(proposal)"

    for number in 0 1 2 3; do eventually grep 'CONSENSUS FAILURE.*insufficient funds' "$net/logs/mars-$number.log"; done
    prints PROPOSAL_STATUS_PASSED get "$mars/cosmos/gov/v1/proposals/1" .proposal.status
    prints 2 unsettled "$mars"
    failed_block=$(get "$rpc/block" .result.block_id.hash)
    on_orbit tx ibc-transfer transfer transfer channel-0 "$holder" 300000000uusdc --from trader --chain-id orbit-local-1 \
        --packet-timeout-timestamp $((7200 * 10 ** 9)) --node "tcp://127.0.0.1:$((base + 50))" --gas-prices 0.025umars --yes
    eventually prints 1 unsettled "$orbit"
    for number in 0 1 2 3; do network kill "mars-$number"; done
    cksum "$net"/mars-?/data/priv_validator_state.json >signing-states
    { network start mars-0 2>&1 || true; } | grep 'error on replay.*insufficient funds'
}

# unsettled REST: prints how many of a chain's transfers are neither acknowledged nor refunded.
unsettled() { get "$1/ibc/core/channel/v1/channels/channel-0/ports/transfer/packet_commitments" '.commitments | length'; }

# The operator of mars-3 mistypes the amount, and votes with the wrong state before rolling back. Until then mars-2 stays
# away, so that no block is decided, and mars-3 must vote at the same height again.
restart_with_one_wrong_patch() {
    local number wrong=$net/mars-3
    prints "$(<signing-states)" cksum "$net"/mars-?/data/priv_validator_state.json
    for number in 1 2 3; do cp --archive --link "$node/cosmovisor" "$net/mars-$number/"; done
    sed --in-place s/1_000_000_000/1_000_000_001/ ~/patch/engine/node/consensus/patch.go
    ~/patch/engine/build --node
    install ~/patch/engine/bin/marschaind "$wrong/cosmovisor/current/bin/"
    start_nodes 0 1 3
    eventually grep 'wrong Block.Header.AppHash' "$net/logs/mars-3.log"
    eventually prints $((height + 1)) jq --raw-output .height "$wrong/data/priv_validator_state.json"
    network kill mars-3
    marschaind rollback --home "$wrong"
    install "$patched/marschaind" "$wrong/cosmovisor/current/bin/"
    start_nodes 2 3

    for number in 0 1 2 3; do eventually has_block "127.0.0.1:$((base + number))" $((height + 3)); done
    prints "$failed_block" get "$rpc/block?height=$height" .result.block_id.hash
    prints "$(jq --raw-output .last_block_app_hash trial.json | base64 --decode | basenc --base16)" \
        get "$rpc/block?height=$((height + 1))" .result.block.header.app_hash
    prints 0 balance "$mars" "$governance" uxms
}

restart_services() {
    network kill relayer
    network start keeper
    network start relayer
    eventually marsd doctor
}

# 1 USDC has left, 20 are refunded, and 300 have come in.
check_transfers() {
    eventually prints 0 unsettled "$mars"
    eventually prints 0 unsettled "$orbit"
    prints 1000000 balance "$orbit" "$remote" uusdc
    prints $((usdc_before + 299000000)) balance "$mars" "$holder" $usdc
}

check_exit() {
    local before paid
    before=$(balance "$mars" "$holder" $usdc)
    marsd tx treasury exit 500USDM --min-out 490USDC --from trader --gas-prices 0.1uxms --yes
    paid=$(($(balance "$mars" "$holder" $usdc) - before))
    send_home "$paid$usdc" 2h
    eventually prints $((1000000 + paid)) balance "$orbit" "$remote" uusdc
}

# All four sign again, and there is no evidence that one has signed twice.
check_signatures() {
    eventually prints 4 get "$rpc/block" '.result.block.last_commit.signatures | map(select(.block_id_flag == 2)) | length'
    prints 0 get "$mars/cosmos/evidence/v1beta1/evidence" '.evidence | length'
    prints 4 get "$mars/cosmos/slashing/v1beta1/signing_infos" '.info | map(select(.tombstoned | not)) | length'
    if grep 'conflicting vote' "$net"/logs/mars-?.log; then return 1; fi
}

# The page builds a copy of the source, with the settings and caches of the real home.
for name in GOENV GOPATH GOMODCACHE GOCACHE; do export "$name=$(HOME=$REAL_HOME go env $name)"; done
ln --symbolic "$root/Cargo.toml" .
# The network's processes have sessions of their own, which tests/manual/run does not stop.
trap 'network down' EXIT
network up --mars-chain
