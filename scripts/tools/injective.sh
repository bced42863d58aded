# Creates a chain of Injective's own node for the test network. network-chains.sh sources it.
#
# shellcheck shell=bash disable=SC2154 # the variables of network-chains.sh

injective_usdc=erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a

has_injective() { [ -f "$home/has-injective" ]; }

injective_program() { local folder; folder=$("$root/ci/bootstrap/tools" injectived) && echo "$folder/injectived"; }

# add_hook GENESIS: makes every transfer of USDC ask a stand-in for the issuer's contract, as on Injective's mainnet.
# Base units of INJ control it. Each one that the contract gets moves it on, from working to paused to running out of gas.
# An account is blacklisted while it has exactly one.
add_hook() {
    local code=(
        600347065b                              # state = SELFBALANCE % 3
        80600214600457                          # loop while state == 2
        "$(printf '60%02x5450' {1..12})"        # read twelve slots, to cost gas as a real hook does
        60043531600114176024353160011417        # restricted = state | BALANCE(from) == 1 | BALANCE(to) == 1
        60005260206000f3                        # return restricted
    )
    # The account has the contract's address in bech32, and the Keccak-256 of its code.
    jq --arg code "$(printf %s "${code[@]}")" --arg usdc "$injective_usdc" '
        "0x1111111111111111111111111111111111111111" as $hook | .app_state |= (
        .auth.accounts += [{
            "@type": "/injective.types.v1beta1.EthAccount", code_hash: "owDbpGbu89tSk/G1CnWCpMVTvrkH66kd+umqip73etI=",
            base_account: {address: "inj1zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3t5qxqh", account_number: (.auth.accounts | length)}}]
        | .evm.accounts = [{address: $hook, code: $code}]
        | .permissions.namespaces = [{
            denom: $usdc, evm_hook: $hook, role_permissions: [{name: "EVERYONE", role_id: 0, permissions: 14}],
            policy_statuses: [{action: ("MINT", "RECEIVE", "BURN", "SEND")}]}])' "$1" >"$1.new"
    mv "$1.new" "$1"
}

# create_injective HOME: creates the chain with one validator. Its keys are those of the test accounts, at Ethereum's path.
create_injective() {
    local node=$1 genesis=$1/config/genesis.json wasmd name index account inj=000000000000000000inj
    local keys=(--keyring-backend test --home "$node")
    wasmd=$(injective_program)
    run init injective-0 --chain-id injective-1 --home "$node" >/dev/null
    sed --in-place 's/"stake"/"inj"/' "$genesis"
    set_line "$genesis" '"max_gas": "[0-9]+"' '"max_gas": "150000000"'
    for name in minter staker faucet; do
        index=$(awk -v name=$name '$2 == name { print $1 }' "$root/packages/marsd/assets/accounts")
        account=$(sed -n 's/^mnemonic //p' "$root/packages/marsd/assets/accounts" |
            "$wasmd" keys add $name --recover --index "$index" --output json "${keys[@]}" | jq --raw-output .address)
        run add-genesis-account "$account" "10000000000000$injective_usdc,10000000$inj" --chain-id injective-1 \
            --home "$node" >/dev/null
    done
    add_hook "$genesis"
    run genesis gentx staker "1000000$inj" --ip 127.0.0.1 --chain-id injective-1 "${keys[@]}" >/dev/null
    run genesis collect-gentxs --home "$node" >/dev/null

    set_line "$node/config/config.toml" '^pprof_laddr = .*' 'pprof_laddr = ""'
    set_line "$node/config/config.toml" '^seeds = .*' 'seeds = ""'
    set_line "$node/config/config.toml" '^pex = .*' 'pex = false'
    # No JSON-RPC for the EVM, whose ports would be the same in every network.
    sed --in-place '/^\[json-rpc\]/,/^enable = /s/^enable = .*/enable = false/' "$node/config/app.toml"
    set_line "$node/config/client.toml" '^keyring-backend = .*' 'keyring-backend = "test"'
}
