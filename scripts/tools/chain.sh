# Settings of the test chains and functions to create one, for scripts that run wasmd. They source
# lib.sh first, and set `wasmd` to the path of the binary.
#
# shellcheck shell=bash disable=SC2154 # wasmd

chain_id="mars-local-1"
gas_price=0.025umars,0.02uusdm
# The initial balances of each test account, in base units: 1,000,000 MARS, 1,000 BTC and 10,000,000 of each
# dollar.
mars='{"denom":"umars","amount":"1000000000000"}'
coins='{"denom":"sats","amount":"100000000000"},{"denom":"ubusd","amount":"10000000000000"},'$mars',
    {"denom":"uusdc","amount":"10000000000000"}'
# wasmd creates coins only in the genesis, so the deployer holds all USDM and XMS coins until the deployment
# hands them to their token contracts.
unissued_coins='{"denom":"uusdm","amount":"1000000000000000000"},{"denom":"uxms","amount":"1000000000000000"}'

# set_line FILE PATTERN TEXT: replaces the only match of PATTERN, like the `s` command of sed.
set_line() {
    local found
    found=$(grep --count --extended-regexp "$2" "$1") || true
    [ "$found" = 1 ] || die "${1##*/} has $found lines like $2, expected one"
    sed --in-place --regexp-extended "s|$2|$3|" "$1"
}

# metadata DENOM SYMBOL DECIMALS NAME: prints the metadata of DENOM for wallets.
metadata() {
    echo "{\"description\":\"$4\",\"denom_units\":[{\"denom\":\"$1\",\"exponent\":0,\"aliases\":[]},"
    echo "{\"denom\":\"$2\",\"exponent\":$3,\"aliases\":[]}],\"base\":\"$1\",\"display\":\"$2\",\"name\":\"$4\","
    echo "\"symbol\":\"$2\",\"uri\":\"\",\"uri_hash\":\"\"}"
}

# run ARG...: runs wasmd, and exits with its last line if it fails.
run() {
    local output
    output=$("$wasmd" "$@" 2>&1 </dev/null) || die "wasmd ${*:1:2} failed: $(tail --lines 1 <<<"$output")"
    echo "$output"
}

# create_chain HOME...: creates a chain with a validator in each of these directories. Standard input lists the
# addresses with initial balances, each followed by its coins unless it gets those of a test account. The chain has USDM
# and XMS coins if one of them is the test account `deployer`.
create_chain() {
    # Not `home`, which the traps of callers use.
    local first=$1 genesis=$1/config/genesis.json node name=validator validator address denoms key accounts=
    local deployer balance
    deployer=$(awk '$2 == "deployer" { print $3 }' "$root/packages/marsd/assets/accounts")
    denoms=$(metadata umars MARS 6 "Mars fee coin"), denoms+=$(metadata uusdc USDC 6 "Test USDC"),
    denoms+=$(metadata ubusd BUSD 6 "Test BUSD"), denoms+=$(metadata sats BTC 8 "Test bitcoin")
    for node in "$@"; do
        [ $# = 1 ] || name=${node##*/}
        run init "$name" --chain-id "$chain_id" --default-denom umars --home "$node" >/dev/null
        validator=$(run keys add validator --keyring-backend test --home "$node" --output json |
            sed --quiet --regexp-extended 's/.*"address":"([a-z0-9]+)".*/\1/p')
        accounts+=",{\"address\":\"$validator\",\"coins\":[$mars]}"
    done
    while read -r address balance; do
        balance=${balance:-$coins}
        if [ "$address" = "$deployer" ]; then
            balance+=,$unissued_coins
            denoms+=,$(metadata uusdm USDM 6 "USD Mars"),$(metadata uxms XMS 6 "Mars Ecosystem Token")
        fi
        accounts+=",{\"address\":\"$address\",\"coins\":[$balance]}"
    done
    echo "[${accounts#,}]" >"$first/accounts.json"
    run genesis bulk-add-genesis-account "$first/accounts.json" --home "$first" >/dev/null
    rm "$first/accounts.json"

    set_line "$genesis" '"denom_metadata": \[\]' "\"denom_metadata\": [${denoms//$'\n'/}]"
    # No inflation, so that the supply of umars is constant and balances can be checked exactly.
    for key in inflation inflation_rate_change inflation_max inflation_min; do
        set_line "$genesis" "\"$key\": \"0\.[0-9]+\"" "\"$key\": \"0.000000000000000000\""
    done
    for node in "$@"; do
        [ "$node" = "$first" ] || cp "$genesis" "$node/config/genesis.json"
        run genesis gentx validator 100000000umars --ip 127.0.0.1 --chain-id "$chain_id" --keyring-backend test \
            --home "$node" >/dev/null
        [ "$node" = "$first" ] || cp "$node"/config/gentx/*.json "$first/config/gentx/"
    done
    run genesis collect-gentxs --home "$first" >/dev/null
    for node in "$@"; do
        [ "$node" = "$first" ] || cp "$genesis" "$node/config/genesis.json"
        configure "$node"
    done
}

# accept_future_blocks HOME: lets a node accept blocks that engine/bin/clock dates ahead, by up to 2^32 seconds. CometBFT
# allows a minute. The file of an older chain lacks the setting.
accept_future_blocks() {
    sed --in-place --expression '/^block_time_tolerance = /d' \
        --expression '/^\[consensus\]/a block_time_tolerance = "1200000h"' "$1/config/config.toml"
}

# configure HOME: changes the settings of a node.
configure() {
    local config=$1/config/config.toml app=$1/config/app.toml
    set_line "$config" '^timeout_propose = .*' 'timeout_propose = "1s"'
    set_line "$config" '^timeout_prevote = .*' 'timeout_prevote = "500ms"'
    set_line "$config" '^timeout_precommit = .*' 'timeout_precommit = "500ms"'
    set_line "$config" '^timeout_commit = .*' 'timeout_commit = "500ms"'
    # Also the maximum time for any answer. Storing a contract takes long on a busy machine.
    set_line "$config" '^timeout_broadcast_tx_commit = .*' 'timeout_broadcast_tx_commit = "60s"'
    set_line "$config" '^cors_allowed_origins = .*' 'cors_allowed_origins = ["*"]'
    # The size of CosmJS's batches.
    set_line "$config" '^max_request_batch_size = .*' 'max_request_batch_size = 20'
    set_line "$config" '^pprof_laddr = .*' 'pprof_laddr = ""'
    set_line "$app" '^minimum-gas-prices = .*' "minimum-gas-prices = \"$gas_price\""
    set_line "$app" '^enabled-unsafe-cors = .*' 'enabled-unsafe-cors = true'
}
