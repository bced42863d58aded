# The network around the testnet's guide: a validator behind a sentry, a seed, and the clients.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=tests/manual/setups/wasmd.sh
source "$root/tests/manual/setups/wasmd.sh"
engine/build --node
HOME=$REAL_HOME "$root/tests/e2e/prepare"
PATH=$("$root/ci/bootstrap/tools" nginx):$PATH
npm() { HOME=$REAL_HOME command npm "$@"; }

# With the default offset, 8080 would become 10080, a port that browsers refuse.
PATH=$root/engine/bin:$PATH node=~/public url=http://127.0.0.1:$((8082 + PORT_OFFSET))
export FAUCET_PORT=$((8000 + PORT_OFFSET))
declare -gA offsets=([public]=0 [validator]=10 [sentry]=20 [seed]=30)

# endpoint NODE PORT: prints where this node serves a default port.
endpoint() { echo "127.0.0.1:$(($2 + PORT_OFFSET + offsets[$1]))"; }
node_id() { marschaind comet show-node-id --home ~/"$1"; }
peer() { echo "$(node_id "$1")@$(endpoint "$1" 26656)"; }
validator() { marschaind "$@" --keyring-backend test --home ~/validator; }
start_node() { serve "marschaind start --home ~/$1" "has_block $(endpoint "$1" 26657) 2"; }

move_to_loopback() {
    use_ports ~/"$1" "${offsets[$1]}"
    sed --in-place "s/127.0.0.1:26660/$(endpoint "$1" 26660)/
        /^allow_duplicate_ip/s/false/true/" ~/"$1"/config/config.toml
}

launch_testnet() {
    local name
    for name in "${!offsets[@]}"; do marschaind init "$name" --chain-id practice-1 --home ~/"$name"; done
    validator keys add operator
    scripts/store-keys
    cat >chain.toml <<EOF
chain_id = "practice-1"
chain_name = "practice"
bech32_prefix = "mars"
network_type = "devnet"
genesis_time = "$(date --utc +%FT%TZ)"
artifacts = "artifacts"
deployer = "$(marsd keys show deployer --address)"
operators = ["$(validator keys show operator --address)"]
urgent_payers = [$(for name in feeder{1..3}; do echo "'$(marsd keys show "$name" --address)',"; done)]
relayers = ["$(marsd keys show keeper --address)"]
faucet = "$faucet"
stake = "100000XMS"
fee_money = "5000XMS"
seeds = ["$(peer seed)"]
sentries = ["$(peer sentry)"]
test_coins = [
    { denom = "uusdc", symbol = "USDC", decimals = 6, each = 10_000_000_000_000 },
    { denom = "ubusd", symbol = "BUSD", decimals = 6, each = 10_000_000_000_000 },
    { denom = "sats", symbol = "BTC", decimals = 8, each = 100_000_000_000 },
]
apis = { rpc = [{ address = "$url" }], rest = [{ address = "$url" }] }
EOF
    marsd chain genesis chain.toml --out launch
    cp launch/draft-genesis.json ~/validator/config/genesis.json
    validator genesis gentx operator 100000000000uxms --ip 127.0.0.1 --chain-id practice-1
    marsd chain collect chain.toml ~/validator/config/gentx/*.json --out launch
    sh launch/configure-node ~/validator --behind "$(peer sentry)" --no-index --metrics
    sh launch/configure-node ~/sentry --sentry "$(node_id validator)"
    sh launch/configure-node ~/seed --seed
    for name in sentry seed validator; do
        move_to_loopback $name
        serve "marschaind start --home ~/$name" "curl --fail http://$(endpoint $name 26657)/health"
    done
    # The public node must have blocks to catch up on, or it lacks the metrics of a sync.
    until has_block "$(endpoint sentry 26657)" 5; do sleep 0.5; done
}

# Without TLS, gRPC needs a port of its own.
start_nginx() {
    serve "${root@Q}/tests/nginx launch/services/nginx.conf nginx $PORT_OFFSET ${url#http://} '$(endpoint public 8081) http2'" \
        "curl --fail $url/health"
}

privately() { marsd "$@" --network launch/network.json --node "http://$(endpoint sentry 26657)"; }
deploy_protocol() { privately deploy deploy/local-mars-chain.toml --yes; }

# shellcheck disable=SC2046 # one argument per price
feed_prices() { privately tx oracle feed $(grep -v '^#' deploy/prices) --from feeder1 --from feeder2 --from feeder3; }

# The kernel lists addresses in hex, and listening sockets with the state 0A.
check_faucet_address() {
    local port addresses
    printf -v port %04X "$FAUCET_PORT"
    addresses=$(awk -v port=":$port" '$4 == "0A" && $2 ~ port { print $2 }' /proc/net/tcp*)
    [ "$addresses" = "0100007F:$port" ] || { echo "the faucet listens on $addresses, not only on 127.0.0.1"; return 1; }
}

check_limits() {
    local zone
    PROXY=$url GRPC_PROXY=http://$(endpoint public 8081) node --test-reporter=spec "$root/tests/e2e/build/testnet/limits.js"
    # A status of 429 does not name the limit.
    for zone in requests connections simulations credits websockets all_websockets; do
        grep --max-count 1 "by zone \"mars_$zone\"" nginx/error.log
    done
}

start_flood() { serve "PROXY=$url node ${root@Q}/tests/e2e/build/testnet/flood.js >flood.log" 'grep 429 flood.log'; }

check_mint() {
    local before
    marsd query token balance newcomer USDM --output json | grep '"50000000"'
    # The other client is still being refused.
    before=$(grep --count 429 flood.log)
    until [ "$(grep --count 429 flood.log)" -gt "$before" ]; do kill -0 "${manual_servers[-1]}"; sleep 0.2; done
    stop_background
}

check_clients() { HOME=$REAL_HOME "$root/tests/app" testnet; }

signers() { marschaind "$@" --keyring-backend test --home ~/signers; }

# as_multisig NAME SIGNATURES COMMAND...: sends `marsd tx COMMAND` as docs/operate/multisig.md describes.
as_multisig() {
    local member parts=() chain=(--node "$url" --chain-id practice-1)
    marsd tx "${@:3}" --from "$(signers keys show "$1" --address)" --generate-only >tx.json
    for member in $(seq --format member%g "$2"); do
        signers tx sign tx.json --multisig "$1" --from "$member" --sign-mode amino-json "${chain[@]}" >"$member.json"
        parts+=("$member.json")
    done
    signers tx multisign tx.json "$1" "${parts[@]}" "${chain[@]}" >signed.json
    marsd tx broadcast signed.json
}

# marsd's estimate suffices for a multisig's first transaction, when the chain does not know its keys, and for later ones.
check_multisigs() {
    local member needed
    for member in member{1..7}; do signers keys add "$member" --no-backup; done
    for needed in 4 7; do
        signers keys add $needed-of-7 --multisig "$(seq --separator , --format member%g 7)" --multisig-threshold $needed
        marsd tx bank send "$(signers keys show $needed-of-7 --address)" 10USDC --from deployer --yes
        as_multisig $needed-of-7 $needed authz grant-pause keeper
        as_multisig $needed-of-7 $needed authz grant-pause feeder1
        as_multisig $needed-of-7 $needed bank send keeper 1USDC
    done
}

check_nodes() {
    local metric
    curl --silent "http://$(endpoint validator 26657)/net_info" |
        jq --exit-status '[.result.peers[].node_info.moniker] | debug == ["sentry"]'
    curl --silent --fail "http://$(endpoint validator 26660)/metrics" "http://$(endpoint public 26660)/metrics" >metrics
    # Here no validator misses a block, and no node joins by state sync, so validator.sh checks those metrics.
    while read -r metric; do
        grep "^$metric{" metrics || { echo "the node has no metric $metric"; return 1; }
    done < <(grep --only-matching 'cometbft_\w*' launch/services/node-alerts.yml | grep --invert-match 'missed_blocks\|statesync')
}
