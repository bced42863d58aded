# What both setups of docs/operate/halt.md share. They set `node`, `rpc` and `chain_id`.
# shellcheck shell=bash disable=SC2154 # those, and root
# shellcheck source=tests/manual/setups/wasmd.sh
source "$root/tests/manual/setups/wasmd.sh"
engine/build --node
PATH=$root/engine/bin:$PATH governance=mars10d07y265gmmuvt4z0w9aw880jnsr700j8l2urg

# prints EXPECTED COMMAND...
prints() {
    local actual
    actual=$("${@:2}")
    [ "$actual" = "$1" ] || { echo "${*:2}: expected $1, got $actual" >&2; return 1; }
}

# eventually COMMAND...: repeats it until it succeeds. After five minutes, shows why it does not.
eventually() {
    local deadline=$((SECONDS + 300))
    until "$@" &>/dev/null; do
        [ $SECONDS -lt $deadline ] || { echo "timed out waiting for: $*" >&2; "$@"; return; }
        sleep 0.5
    done
}

# get URL FILTER
get() { curl --silent --fail --max-time 10 "$1" | jq --exit-status --raw-output "$2"; }

executed_height() { get "$rpc/abci_info" .result.response.last_block_height; }
operator() { marschaind keys show validator --address --keyring-backend test --home "$node"; }

# transact MESSAGE...: sends them in one transaction of the node's operator, and waits for its success.
transact() {
    local hash client=(--home "$node" --node "tcp://$rpc" --chain-id "$chain_id")
    hash=$(jq --slurp '{body: {messages: .}, auth_info: {fee: {gas_limit: 2000000, amount: [{denom: "uxms", amount: "200000"}]}}}' <<<"$*" |
        marschaind tx sign - --from validator --keyring-backend test "${client[@]}" |
        marschaind tx broadcast - --output json "${client[@]}" |
        jq --raw-output 'if .code == 0 then .txhash else error(.raw_log) end')
    eventually get "$rpc/tx?hash=0x$hash" .result
    prints 0 get "$rpc/tx?hash=0x$hash" '.result.tx_result | "\(.code)\(.log)"'
}

# The rest print messages.

# payment FROM TO AMOUNT DENOM
payment() {
    printf '{"@type": "/cosmos.bank.v1beta1.MsgSend", "from_address": "%s", "to_address": "%s",
        "amount": [{"amount": "%s", "denom": "%s"}]}' "$@"
}

# proposal [MESSAGE]
proposal() {
    printf '{"@type": "/cosmos.gov.v1.MsgSubmitProposal", "title": "-", "summary": "-", "metadata": "-", "proposer": "%s",
        "initial_deposit": [{"amount": "2500000000000", "denom": "uxms"}], "messages": [%s]}' "$(operator)" "${1-}"
}

# It pays the operator 1,000 XMS out of the other proposals' deposits.
spending_proposal() { proposal "$(payment $governance "$(operator)" 1000000000 uxms)"; }

yes_to() { printf '{"@type": "/cosmos.gov.v1.MsgVote", "proposal_id": "%s", "voter": "%s", "option": 1}' "$1" "$(operator)"; }
