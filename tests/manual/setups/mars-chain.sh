# Stand-ins for what the launch guide needs: exchanges, and half an hour of waiting.
# shellcheck shell=bash disable=SC2154 # root, and the variables of the page
# shellcheck source=tests/manual/setups/wasmd.sh
source "$root/tests/manual/setups/wasmd.sh"

mock_exchanges() {
    node --eval 'import(process.argv[1]).then(async (it) => console.log((await it.mockExchanges()).endpoints))' \
        "$root/tests/e2e/build/exchanges.js" >endpoints.toml
}

# Sends the presets of all keeper files to mocks. Nothing else in them changes.
use_mock_exchanges() {
    local file
    HOME=$REAL_HOME "$root/tests/e2e/prepare"
    serve mock_exchanges 'test -s endpoints.toml'
    for file in "$launch"/keepers/*.toml; do cat endpoints.toml >>"$file"; done
}

# Lets engine/clock sign the node's blocks, once the page starts it.
use_movable_clock() {
    use_ports "$node" 0
    sed --in-place --expression '/^block_time_tolerance/d' --expression '/^\[consensus\]/a block_time_tolerance = "1h"' \
        --expression "s|^priv_validator_laddr = .*|priv_validator_laddr = \"unix://$node/clock.sock\"|" "$node/config/config.toml"
    (
        until [ -S "$node/clock.sock" ]; do sleep 0.2; done
        exec clock "$chain_id" "$node" "$node/clock.sock"
    ) &
}

block_time() { curl --silent "http://127.0.0.1:$((26657 + PORT_OFFSET))/status" | jq --raw-output .result.sync_info.latest_block_time; }

skip_minutes() {
    local target=$((EPOCHSECONDS + $1 * 60))
    echo $(($1 * 60)) >"$node/clock.new"
    mv "$node/clock.new" "$node/clock"
    # The latest block may not have been executed yet.
    until [ "$(date --date "$(block_time)" +%s)" -gt $((target + 2)) ]; do sleep 0.5; done
}

check_launch() {
    local who
    # One validator without public servers fails the other checks.
    { marsd doctor --output json || true; } | jq --exit-status '
        [.checks[] | select(.check | test("^(gas prices|chain fees|bond|pauses|price of .*)$"))] | debug | length == 7 and all(.ok)'
    for who in feeder1 guard keeper peg; do by $who keeper check --config "$launch/keepers/${who%1}.toml"; done
    { marsd keeper example | sed -E 's/"(keeper|feeder1)"/"feeder"/'; cat endpoints.toml; } >example.toml
    by feeder1 keeper check --config example.toml
}

# pool_price CONDITION: whether the price of USDM in its pool meets it.
pool_price() { marsd query swap pool 2 --output json | jq --exit-status ".prices[0].low | tonumber | debug | . $1"; }

# The keeper restores the peg after a large sale within a minute, with the USDC that "Go live" gives it.
check_peg() {
    local deadline
    by peg tx bank send "$(address deployer)" 9900000USDC --from peg --yes
    by deployer tx treasury mint 300000USDC --from deployer --yes
    by deployer tx swap sell 300000USDM USDC --from deployer --yes
    deadline=$((SECONDS + 60))
    pool_price '< 0.98'
    serve "by peg keeper run peg --config ${launch@Q}/keepers/peg.toml" true
    until pool_price '>= 0.998'; do
        [ $SECONDS -lt $deadline ] || { echo "the pool is still below 0.998 after a minute"; return 1; }
        sleep 1
    done
    stop_background
}

# smart CONTRACT QUERY FILTER
smart() { marsd query wasm contract-state smart "$1" "$2" --output json | jq --raw-output ".data | $3"; }

contract() { jq --raw-output ".mars.contracts.$1.address" "$MARSD_NETWORK"; }

# is_published NAME BASE-UNITS
is_published() { printf %d.%06d $(($2 / 1000000)) $(($2 % 1000000)) | diff - "$launch/supply/$1.txt"; }

# Recounts the published figures from the tokens and their holders. The treasury has no liquidity yet.
check_supply() {
    local usdm xms holder
    usdm=$(smart usdm '{"token_info":{}}' .total_supply)
    xms=$(smart xms '{"token_info":{}}' .total_supply)
    is_published usdm-total "$usdm"
    is_published usdm-circulating "$usdm"
    is_published xms-total "$xms"
    for holder in treasury governance; do
        xms=$((xms - $(smart xms "{\"balance\":{\"address\":\"$(contract $holder)\"}}" .balance)))
    done
    # The hourly report of staking still dates from before it was funded.
    for holder in $(smart treasury '{"config":{}}' '.non_circulating[]' | grep --invert-match "$(contract staking)"); do
        xms=$((xms - $(smart "$holder" '{"non_circulating":{}}' .amount)))
    done
    is_published xms-circulating "$xms"

    mkdir altered
    cat >altered/marsd <<'EOF'
#!/bin/bash
set -o pipefail
"$MARSD" "$@" | if [[ $* = *json ]]; then jq "$CHANGE"; else cat; fi
EOF
    chmod +x altered/marsd
    PATH=$PWD/altered:$PATH CHANGE='.block_time = 1' supply_is_kept 'seconds old, and the limit is 300'
    PATH=$PWD/altered:$PATH CHANGE='.usdm_supply = "1" | del(.circulating)' supply_is_kept "circulating is 'null'"
    PATH=$PWD/altered:$PATH CHANGE='.user_owned = "5"' deploy/mars-chain/publish-supply "$launch/supply"
    is_published usdm-circulating 5
}

# supply_is_kept REASON: publishing fails for this reason, and changes no file.
supply_is_kept() {
    cp --recursive --no-target-directory "$launch/supply" supply-before
    if deploy/mars-chain/publish-supply "$launch/supply" 2>refusal; then return 1; fi
    grep --fixed-strings "$1" refusal
    diff --recursive supply-before "$launch/supply"
}
