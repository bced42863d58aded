# Launches the Mars chain in the test network, with the steps of docs/operate/mars-chain.md. It is part of
# network-chains.sh.
#
# shellcheck shell=bash disable=SC2154 # the variables of network-chains.sh

# test_addresses PATTERN: prints the addresses of the test accounts whose names match.
test_addresses() { awk -v names="^($1)$" '/^[0-9]/ && $2 ~ names { print $3 }' "$root/packages/marsd/assets/accounts"; }

# toml_list: prints its input, a line per item, as an array.
toml_list() { echo "[$(sed 's/.*/"&"/' | paste --serial --delimiters ,)]"; }

# chain_file OPERATOR...: prints the chain file. Without a second chain, USDC is a test coin too.
chain_file() {
    local deployer
    deployer=$(test_addresses deployer)
    cat <<TOML
chain_id = "$chain_id"
chain_name = "marslocal"
bech32_prefix = "mars"
network_type = "devnet"
genesis_time = "$(date --utc +%FT%TZ)"
artifacts = "artifacts"
deployer = "$deployer"
operators = $(printf '%s\n' "$@" | toml_list)
accounts = $(test_addresses '.*' | grep --invert-match "$deployer" | toml_list)
stake = "100000XMS"
fee_money = "4000XMS"
$(! has_own_node || echo "fee_vouchers = [\"$(usdc_path)\"]")
test_coins = [
    { denom = "ubusd", symbol = "BUSD", decimals = 6, each = 10_000_000_000_000 },
    { denom = "sats", symbol = "BTC", decimals = 8, each = 100_000_000_000 },
    $(has_orbit || has_injective || echo '{ denom = "uusdc", symbol = "USDC", decimals = 6, each = 10_000_000_000_000 },')
]

[apis]
rpc = [{ address = "http://$(address mars-0 rpc)" }]
rest = [{ address = "http://$(address mars-0 rest)" }]
grpc = [{ address = "http://$(address mars-0 grpc)" }]
TOML
}

usdc_path() { printf transfer/channel-0/%s "$(if has_injective; then echo "$injective_usdc"; else echo uusdc; fi)"; }

# as_in_0_16 GENESIS: undoes what later releases have changed in the genesis, except for the contracts.
as_in_0_16() {
    jq --arg deployer "$(test_addresses deployer)" '.app_state |= (.bank.send_enabled = [] | .circuit.disabled_type_urls = []
        | .transfer.total_escrowed = [] | .staking.params.historical_entries = 10000 | .wasm.codes[].code_info.creator = $deployer
        | .wasm.params.code_upload_access = {permission: "AnyOfAddresses", addresses: [$deployer]})' "$1" >"$1.new"
    mv "$1.new" "$1"
}

# create_mars_chain HOME...: creates the chain with a validator in each of these directories.
create_mars_chain() {
    local launch=$home/launch node operators=() stake usdc gas_price wasmd=$wasmd marsd=${GENESIS_MARSD:-$marsd}
    wasmd=$(program mars-0)
    rm -rf "$launch"
    mkdir -p "$launch/gentxs"
    ln --symbolic "$root/artifacts" "$launch/artifacts"
    for node in "$@"; do
        run init "${node##*/}" --chain-id "$chain_id" --home "$node" >/dev/null
        run keys add validator --keyring-backend test --home "$node" >/dev/null
        operators+=("$(run keys show validator --address --keyring-backend test --home "$node")")
    done
    chain_file "${operators[@]}" >"$launch/chain.toml"
    stake=$("$marsd" chain genesis "$launch/chain.toml" --out "$launch" --quiet --output text)
    for node in "$@"; do
        cp "$launch/draft-genesis.json" "$node/config/genesis.json"
        run genesis gentx validator "$stake" --ip 127.0.0.1 --chain-id "$chain_id" --keyring-backend test --home "$node" \
            --output-document "$launch/gentxs/${node##*/}.json" >/dev/null
    done
    "$marsd" chain collect "$launch/chain.toml" "$launch"/gentxs/*.json --out "$launch" >/dev/null
    has_own_node || as_in_0_16 "$launch/genesis.json"
    [ -z "${BLOCK_GAS-}" ] || set_line "$launch/genesis.json" '"max_gas": "[0-9]+"' "\"max_gas\": \"$BLOCK_GAS\""

    usdc=$(usdc_path | sha256sum | cut --characters -64)
    # shellcheck disable=SC2034 # for configure
    gas_price=0.02uusdm,0.08uxms,0.02ibc/${usdc^^}
    for node in "$@"; do
        cp "$launch/genesis.json" "$node/config/genesis.json"
        configure "$node"
        # As in production, because a proposer rehearses a crowded block.
        set_line "$node/config/config.toml" '^timeout_propose = .*' 'timeout_propose = "3s"'
        # Earlier nodes lack this setting.
        sed --in-place "s/^urgent-payers = .*/urgent-payers = $(test_addresses 'feeder.|guardian|keeper' | toml_list)/" \
            "$node/config/app.toml"
    done
    set_line "$1/config/app.toml" '^snapshot-interval = .*' 'snapshot-interval = 100'
}

# Sends the keeper's 1 USDC back to orbit, and fails unless it arrives. bring_usdc defines `relay`.
return_usdc() {
    local remote before
    describe_orbit >"$home/launch/orbit.json"
    on_orbit() { MARSD_NETWORK=$home/launch/orbit.json "$marsd" "$@"; }
    remote=$(on_orbit keys show keeper --address)
    before=$(on_orbit query bank balances keeper)
    "$marsd" tx ibc transfer "$remote" 1USDC --channel channel-0 --from keeper --gas-prices 0.08uxms --yes \
        >>"$home/logs/deploy.log" 2>&1 ||
        die "USDC cannot be sent back: $(tail --lines 3 "$home/logs/deploy.log")"
    relay
    [ "$(on_orbit query bank balances keeper)" != "$before" ] || die "the USDC has not arrived on orbit"
}

# bring_usdc PORT: opens the channel to orbit, and sends USDC over it. The relayer will serve its state on the port.
bring_usdc() {
    local receiver
    configure_hermes "$1" --gas-price "$chain_id=0.08uxms"
    add_usdc() {
        "$marsd" chain add-coin USDC --channel channel-0 --denom uusdc --decimals 6 --gas-price 0.02 \
            --origin orbitlocal --origin-id orbit-local-1 >>"$home/logs/deploy.log" 2>&1
    }
    # An interrupted start may have opened the channel.
    if ! add_usdc; then
        open_channel transfer
        add_usdc || die "USDC cannot be listed: $(tail --lines 3 "$home/logs/deploy.log")"
    fi
    relay() { run_hermes clear packets --chain orbit-local-1 --port transfer --channel channel-0; }
    send_usdc() {
        [[ $("$marsd" query bank balances "$1" --output json) != *ibc/* ]] || return 0
        run_hermes tx ft-transfer --src-chain orbit-local-1 --dst-chain "$chain_id" --src-port transfer \
            --src-channel channel-0 --denom uusdc --amount "${2}000000" --receiver "$1" --timeout-seconds 3600
    }
    # It may also have sent some, and the sender has too little to do that again and again.
    relay
    say "sending 1 USDC there and back"
    send_usdc "$(test_addresses keeper)" 1
    relay
    return_usdc
    say "sending USDC to the test accounts"
    send_usdc "$(test_addresses deployer)" 4000000
    for receiver in $(test_addresses 'minter|trader'); do send_usdc "$receiver" 500000; done
    relay
    touch "$home/connected"
}
