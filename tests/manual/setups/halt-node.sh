# A single validator without contracts, and the ways in which docs/operate/halt.md finds it stopped.
# shellcheck shell=bash disable=SC2034,SC2154 # root, and the variables of the page
# shellcheck source=tests/manual/lib/halt.sh
source "$root/tests/manual/lib/halt.sh"
node=~/node rpc=127.0.0.1:$((26657 + PORT_OFFSET)) chain_id=practice-1 NODE_FLAGS=''

own() { marschaind "$@" --home "$node"; }
query() { own query "${@:2}" --node "tcp://$rpc" --output json | jq --raw-output "$1"; }
signing_state() { cat "$node/data/priv_validator_state.json"; }

# start_node HEIGHT: waits until it has executed that block.
start_node() {
    serve "exec marschaind start --home ${node@Q} --log_no_color $NODE_FLAGS &>node.log" "has_block $rpc $1" ||
        { tail node.log; return 1; }
}

# stop_after PATTERN: stops the node once its consensus has failed for this reason.
stop_after() {
    eventually grep "CONSENSUS FAILURE.*$1" node.log
    last=$(executed_height)
    stop_background
    signed=$(signing_state)
}

crash() {
    start_node 3
    kill -KILL "${manual_servers[-1]}"
    wait "${manual_servers[-1]}" || true
    unset 'manual_servers[-1]'
    signed=$(signing_state)
}

check_rollback() {
    prints "$signed" signing_state
    start_node "$(jq '.height | tonumber + 2' <<<"$signed")"
    grep 'Replay last block using real app' node.log
}

halt_on_plan() {
    transact "$(proposal '{"@type": "/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade", "authority": "'"$governance"'",
        "plan": {"name": "misspelled", "height": '$(($(executed_height) + 60))'}}')" "$(yes_to 1)"
    stop_after 'UPGRADE .*misspelled.* NEEDED'
}

check_skipped_plan() {
    start_node $((last + 3))
    grep 'UPGRADE "misspelled" SKIPPED' node.log
    prints null query .plan upgrade plan
}

# Each of these would stop the new chain: the fatal proposal, gifts to governance, and an allowance that expires during
# the halt.
halt_with_obstacles_to_an_import() {
    local expiry
    spare=$(own keys add spare --keyring-backend test --output json | jq --raw-output .address)
    start_node 2
    expiry=$(date --utc --date '30 seconds' +%FT%TZ)
    transact "$(spending_proposal)" "$(proposal)" "$(yes_to 1)" \
        "$(payment "$(operator)" "$governance" 5 uxms)" "$(payment "$(operator)" "$governance" 7 sats)" \
        '{"@type": "/cosmos.feegrant.v1beta1.MsgGrantAllowance", "granter": "'"$(operator)"'", "grantee": "'"$spare"'",
            "allowance": {"@type": "/cosmos.feegrant.v1beta1.BasicAllowance", "expiration": "'"$expiry"'"}}'
    stop_after 'insufficient funds'
    new_id=practice-2 fatal=1 time=$(date --utc --date "$expiry + 1 second" +%FT%TZ)
}

lose_signing_state() {
    prints "$signed" signing_state
    mv "$node/data/priv_validator_state.json" kept-state.json
}

check_new_chain() {
    prints "\"$((last + 100))\"" jq .height "$state"
    # Most validators have kept theirs, so start with that one.
    mv kept-state.json "$state"
    prints 1 jq '.app_state.feegrant.allowances | length' export.json
    start_node $((last + 103))
    prints '7sats 5uxms' query '.balances | map(.amount + .denom) | join(" ")' bank balances "$spare"
    prints 0 query '.balances | length' bank balances "$governance"
    chain_id=$new_id transact "$(proposal)"
}

own init alice --chain-id $chain_id --default-denom uxms
own keys add validator --keyring-backend test
own genesis add-genesis-account "$(operator)" 7sats,10000000000000uxms
own genesis gentx validator 100000000000uxms --chain-id $chain_id --ip 127.0.0.1 --keyring-backend test
own genesis collect-gentxs
jq '.app_state.gov.params += {voting_period: "2s", expedited_voting_period: "1s"}
    | .app_state.bank.send_enabled = [{denom: "uxms", enabled: true}]' "$node/config/genesis.json" >genesis.json
mv genesis.json "$node/config/"
own config set config consensus.timeout_commit 500ms --skip-validate
use_ports "$node" 0
