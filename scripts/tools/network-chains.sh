# Creates and connects the chains of the test network, for scripts/network and for containers. They
# source lib.sh first, and define:
#
#   home validators        the directory of the network, and the names of its validators
#   wasmd marschaind orbitd marsd hermes   binaries
#   has_orbit orbit_nodes  whether there is a second chain, and the names of its nodes
#   is_small               whether each chain has a single node
#   address NODE KIND      prints HOST:PORT, on which a node serves rpc, p2p, grpc or rest
#   peer NODE OTHER        prints HOST:PORT, on which a validator reaches another one
#
# shellcheck shell=bash disable=SC2154 # the variables above

# shellcheck source=chain.sh
source "$root/scripts/tools/chain.sh"
# shellcheck source=mars-chain.sh
source "$root/scripts/tools/mars-chain.sh"
# shellcheck source=injective.sh
source "$root/scripts/tools/injective.sh"

is_mars_chain() { [ -f "$home/is-mars-chain" ]; }

# A Mars chain without this file still runs on stock wasmd, as 0.16.0 launched it.
has_own_node() { [ -f "$home/has-own-node" ]; }

# choose_mars_chain [stock]: makes a new network run the Mars chain. Fails if the network exists with the other one.
choose_mars_chain() {
    [ ! -d "$home/mars-0" ] || { is_mars_chain; return; }
    touch "$home/is-mars-chain"
    if [ -n "${1-}" ]; then rm -f "$home/has-own-node"; else touch "$home/has-own-node"; fi
}

# program NODE: prints the path of a node's binary.
program() {
    local installed=$home/$1/cosmovisor/current/bin/marschaind
    if [[ $1 = orbit-* ]]; then echo "$orbitd"
    elif [[ $1 = injective-* ]]; then injective_program
    elif [ -x "$installed" ]; then echo "$installed"
    elif [ -f "$home/previous-node" ]; then cat "$home/previous-node"
    elif has_own_node; then echo "$marschaind"
    else echo "$wasmd"
    fi
}

# set_peers NODE PEERS: makes a new node connect to these peers only.
set_peers() {
    local config=$home/new/$1/config/config.toml
    set_line "$config" '^persistent_peers = .*' "persistent_peers = \"$2\""
    set_line "$config" '^pex = .*' 'pex = false'
    set_line "$config" '^addr_book_strict = .*' 'addr_book_strict = false'
    set_line "$config" '^allow_duplicate_ip = .*' 'allow_duplicate_ip = true'
    # A transfer takes several blocks on both chains. Tests run the Mars chain at the pace of a public one.
    local pause=200ms
    ! is_mars_chain || pause=1s
    ! is_small || pause=300ms
    has_orbit || pause=500ms
    set_line "$config" '^timeout_commit = .*' "timeout_commit = \"${BLOCK_TIME:-$pause}\""
}

# create_host_chain HOME...: creates a chain on which MARS is staked and the protocol is a guest.
create_host_chain() {
    local node
    create_chain "$@" < <(test_addresses '.*')
    for node in "$@"; do
        # Votes of the chain take 30 s, not two days.
        set_line "$node/config/genesis.json" '"expedited_voting_period": "[0-9]+s"' '"expedited_voting_period": "15s"'
        set_line "$node/config/genesis.json" '"voting_period": "[0-9]+s"' '"voting_period": "30s"'
    done
}

# add_orbit_key NAME INDEX: stores a key of the mnemonic on standard input, and prints its address.
add_orbit_key() {
    "$orbitd" keys add "$1" --recover --index "$2" --keyring-backend test --home "$home/new/orbit-keys" --output json 2>&1 |
        sed --quiet --regexp-extended 's/.*"address":"([a-z0-9]+)".*/\1/p'
}

create_chains() {
    local from to peers index name mnemonic new=$home/new
    rm -rf "$new" "$home"/{orbit,injective}-*
    mkdir -p "$new"
    if is_mars_chain; then create_mars_chain "${validators[@]/#/$new/}"; else create_host_chain "${validators[@]/#/$new/}"; fi
    for from in "${validators[@]}"; do
        peers=
        for to in "${validators[@]}"; do
            [ "$from" = "$to" ] || peers+=,$(run comet show-node-id --home "$new/$to")@$(peer "$from" "$to")
        done
        set_peers "$from" "${peers#,}"
    done

    if has_orbit; then
        # The same accounts have other addresses on orbit.
        local wasmd=$orbitd chain_id=orbit-local-1 gas_price=$gas_price,0.02uusdc
        mnemonic=$(sed -n 's/^mnemonic //p' "$root/packages/marsd/assets/accounts")
        while read -r index name _; do
            add_orbit_key "$name" "$index" <<<"$mnemonic"
        done < <(grep '^[0-9]' "$root/packages/marsd/assets/accounts") >"$new/accounts"
        echo "$(add_orbit_key newcomer 0 <"$root/scripts/tools/newcomer")" '{"denom":"uusdc","amount":"100000000000"}' >>"$new/accounts"
        create_chain "${orbit_nodes[@]/#/$new/}" <"$new/accounts"
        # Each node connects to the one before it.
        peers=
        for from in "${orbit_nodes[@]}"; do
            set_peers "$from" "$peers"
            peers=$(run comet show-node-id --home "$new/$from")@$(address "$from" p2p)
        done
        mv "$new"/orbit-* "$home"
    fi
    ! has_injective || create_injective "$home/injective-0"
    mv "$new"/mars-* "$home"
    rm -r "$new"
}

# describe_chain NODE: prints the network file of the chain to which a node belongs.
describe_chain() {
    local chain=${1%-*}
    sed "s|127.0.0.1:26657|$(address "$1" rpc)|; s|127.0.0.1:1317|$(address "$1" rest)|; s|127.0.0.1:9090|$(address "$1" grpc)|
        s/\"mars-local/\"$chain-local/; s/\"bech32_prefix\": \"mars\"/\"bech32_prefix\": \"$chain\"/" "$root/packages/marsd/assets/network.json"
}

# Prints the network file of orbit on one line. Like other issuers of USDC, it also takes fees in that coin.
describe_orbit() {
    describe_chain orbit-0 | sed 's/"denom": "uusdm"/"denom": "uusdc"/' | tr --delete '\n'
}

# Writes the network file and the keys of the command line.
configure_client() {
    local chains
    mkdir -p "$MARSD_HOME"
    if [ ! -f "$MARSD_NETWORK" ]; then
        # The web app can bring tokens back from the chains listed here.
        chains=$(! has_orbit || describe_orbit)
        if is_mars_chain; then cat "$home/launch/network.json"; else describe_chain mars-0; fi |
            sed "s|^  \"mars\": {|&\"chains\": [$chains],|" >"$MARSD_NETWORK"
    fi
    MARSD=$marsd "$root/scripts/store-keys"
}

# keeper_config NODE...: prints the settings of a keeper that uses the nodes at these URLs.
keeper_config() {
    local fees=()
    ! is_mars_chain || fees=(--fees 0.1uxms 500XMS)
    "$root/scripts/tools/keeper-config" "${fees[@]}" "$root/deploy/prices" "$@"
}

# deploy NAME: deploys deploy/NAME.toml.
deploy() {
    say "deploying $1.toml"
    "$marsd" deploy "$root/deploy/$1.toml" --yes >>"$home/logs/deploy.log" 2>&1 ||
        die "the deployment failed: $(tail --lines 3 "$home/logs/deploy.log")"
}

# set_up PORT [bridge]: deploys the protocol and connects the chains. The relayer will serve its state on the port.
set_up() {
    needs_channel() { has_orbit && [ ! -f "$home/connected" ] && say "connecting the chains"; }
    configure_client
    if is_mars_chain; then
        ! needs_channel || bring_usdc "$1"
        deploy local-mars-chain
    else
        deploy local
        [ -z "${2-}" ] || has_bridge || add_bridge "$1"
        ! needs_channel || { configure_hermes "$1"; open_channel transfer; touch "$home/connected"; }
    fi
}

run_hermes() {
    "$hermes" --config "$home/hermes.toml" "$@" >>"$home/logs/hermes.log" 2>&1 ||
        die "hermes $1 $2 failed, see $home/logs/hermes.log"
}

# configure_hermes PORT [OPTION...]: writes the settings and keys of the relayer, with these options of hermes-config.
configure_hermes() {
    local chain remote=(orbit-local-1 orbit) coin_type
    ! has_injective || remote=(injective-1 inj)
    "$root/scripts/tools/hermes-config" "${@:2}" "$home/relayer-keys" "$1" \
        mars-local-1 mars "$(address mars-0 rpc)" "$(address mars-0 grpc)" \
        "${remote[@]}" "$(address "${remote[0]%%-*}-0" rpc)" "$(address "${remote[0]%%-*}-0" grpc)" >"$home/hermes.toml"
    sed -n 's/^mnemonic //p' "$root/packages/marsd/assets/accounts" >"$home/mnemonic"
    for chain in mars-local-1 "${remote[0]}"; do
        case $chain in injective-*) coin_type=60 ;; *) coin_type=118 ;; esac
        # The faucet's account, which is not needed here.
        run_hermes keys add --chain "$chain" --key-name relayer --mnemonic-file "$home/mnemonic" \
            --hd-path "m/44'/$coin_type'/0'/0/10" --overwrite
    done
    rm "$home/mnemonic"
}

# open_channel PORT: opens a channel from this port on mars to the transfer module of orbit. All channels use one
# connection.
open_channel() {
    local connection=(--a-connection connection-0)
    [[ $("$marsd" query ibc channels --output json) = *channel-* ]] ||
        connection=(--b-chain orbit-local-1 --new-client-connection --yes)
    run_hermes create channel --a-chain mars-local-1 "${connection[@]}" --a-port "$1" --b-port transfer --channel-version ics20-1
}

has_bridge() { [[ $("$marsd" query bridge lanes --output json 2>/dev/null) = *channel-* ]]; }

# add_bridge PORT: deploys the bridge, and lists USDM and XMS on a channel of its own. The relayer must be stopped.
add_bridge() {
    local port channel token
    deploy bridge
    configure_hermes "$1"
    port=wasm.$(jq --raw-output .mars.contracts.bridge.address "$MARSD_NETWORK")
    open_channel "$port"
    channel=$("$marsd" query ibc channels --output json |
        jq --raw-output --arg port "$port" 'map(select(.port_id == $port)) | last.channel_id')
    for token in USDM XMS; do
        "$marsd" tx bridge set-lane "$channel" $token --from deployer --yes >>"$home/logs/deploy.log" 2>&1 ||
            die "$token cannot be listed on the bridge, see $home/logs/deploy.log"
    done
}
