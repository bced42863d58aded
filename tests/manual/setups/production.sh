# deploy/mainnet.toml after a launch of 10,000,000 USDM, as deploy/launch.toml: with test keys, and without the bond.
# The network file also lists USDC.new, which the protocol does not know yet. The key trader holds it.
# shellcheck shell=bash
start_chain
fill='/^\[bond\]/,/^validators/d'
for pair in deployer guardian feeder1 feeder2 feeder3 feeder4=faucet feeder5=staker; do
    fill+=";s/^${pair%=*} = \"FILL IN.*/${pair%=*} = \"$(marsd keys show "${pair#*=}" --address)\"/"
done
sed -E "$fill" deploy/mainnet.toml >deploy/launch.toml
marsd deploy deploy/launch.toml --yes
prices=(XMS=0.25 BTC=60000)

# later TIME: lets time pass, and reports the prices.
later() {
    marsd dev time increase "$1"
    marsd tx oracle feed "${prices[@]}" --from feeder1 --from feeder2 --from feeder3
    marsd tx treasury poke --from keeper
}

# Votes for the latest proposal and waits out its timelock. Its id is then in $id.
approve() {
    id=$((${id:-0} + 1))
    later 1d
    marsd tx gov vote $id for --from voter
    later 5d
    marsd tx gov queue $id --from voter
    marsd dev mine 5000
    later 7d
}

enact() {
    approve
    marsd tx gov execute $id --from keeper
}

# holds FILTER COMMAND...: checks the result of a command with jq.
holds() { marsd "${@:2}" --output json | jq "if $1 then empty else error end"; }

marsd tx token send voter 100000000XMS --from deployer
marsd tx token send trader 8000000XMS --from deployer
marsd tx staking stake 100000000XMS --from voter
later 14d
marsd tx genesis deposit 10000000USDC --from minter
later 3d
marsd tx genesis launch --from keeper
marsd tx genesis claim --from minter

new=erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a
jq --arg base $new '.assets += [{$base, symbol: "USDC.new", name: "New USDC", display: "usdc.new",
    denom_units: [{denom: $base, exponent: 0}, {denom: "usdc.new", exponent: 6}]}]' "$MARSD_HOME/network.json" >network.json
mv network.json "$MARSD_HOME"
marsd dev set-balance trader "1000MARS,20000000000000$new"
