# wasmd, and the checks that docs/operate/multisig.md runs between its sections.
# shellcheck shell=bash disable=SC2154 # root, and the page's deployer and guardian
# shellcheck source=/dev/null
source "$root/tests/manual/setups/wasmd.sh"

die() { echo "$*" >&2; exit 1; }

# exits CODE TEXT COMMAND...: checks the exit code of COMMAND, and that it prints TEXT.
exits() {
    local expected=$1 text=$2 code=0 output; shift 2
    output=$("$@" 2>&1) || code=$?
    [[ $code = "$expected" && $output == *"$text"* ]] || die "$output"$'\n'"$*: exit code $code; expected $expected and: $text"
}

# Counts the setup steps that the dry run has printed.
count_planned_steps() {
    planned=$(cat "$MANUAL_FOLDER"/*.out | grep --count '^│ set up ')
}

# A deployment without the deployer's key has every step of its dry run.
check_deployment() {
    exits 0 "the chain matches the file" marsd deploy deployment.toml --from "$deployer" --dry-run
    exits 0 "$planned. from $deployer" marsd tx show signed.json
}

# The grant lets marsd and the keeper pause, and nothing else.
check_grant() {
    granted=(--from keeper --on-behalf-of "$guardian")
    exits 6 "unauthorized (codespace" marsd tx wasm execute governance '{"veto":{"proposal":1}}' "${granted[@]}"
    exits 6 "unauthorized (codespace" marsd tx treasury unpause allocate "${granted[@]}"
    exits 6 "unauthorized (codespace" marsd tx wasm execute treasury '{"pause":{"switch":"mint"}}' --amount 1MARS "${granted[@]}"
    exits 6 "authorization not found" marsd tx bank send keeper 1MARS "${granted[@]}"
    exits 0 "MsgExec" marsd tx pause-all --dry-run "${granted[@]}"
    marsd tx oracle feed USDC=1 BUSD=1 BTC=60000 XMS=0.25 --from feeder1 --from feeder2 --from feeder3
    printf '[[asset]]\nname = "BTC"\nmin_sources = 1\nsources = [{ command = ["echo", "30000"] }]\n' >>keeper.toml
    marsd keeper once guard
    exits 6 "[paused]" marsd tx treasury mint 0.01BTC --from minter
}

# An unsigned transaction leaves a day for signing.
check_deadline() {
    marsd tx treasury mint 1USDC --from "$deployer" --generate-only >mint.json
    deadline=$(sed --regexp-extended 's/.*"deadline":([0-9]+).*/\1/' mint.json)
    [ $((deadline - $(date +%s))) -gt 86000 ] || die "the deadline $deadline does not leave a day"
}

# The keeper notices that its grant is gone.
check_revocation() {
    exits 10 "authorization not found" marsd keeper check
}

# Two of three keys have paused everything, and outdated files are not sent.
check_pause() {
    exits 0 "2 members of a 2-of-3 multisig" marsd tx show signed.json
    sent=$(jq '.body.messages | length' signed.json)
    paused=$({ marsd doctor --output json || true; } | grep --only-matching '"paused until' | wc --lines)
    [ "$paused" = "$sent" ] || die "$sent pauses were sent, and $paused are running"
    exits 0 "cannot be renewed" marsd tx pause-all --from "$guardian" --dry-run
    exits 6 "has already succeeded" marsd tx broadcast signed.json
    wasmd tx sign mint.json --from deployer >signed.json
    exits 6 "[paused]" marsd tx broadcast signed.json
}

# Signed files give the same bytes as in wasmd, in both signing modes.
check_encoding() {
    # Go escapes these characters, and most parsers would sort the fields and round the number.
    message='{"transfer":{"z":"<é> & \u2028", "recipient":"'$guardian'","amount":"1","a":18446744073709551615}}'
    for mode in direct amino-json; do
        marsd tx wasm execute xms "$message" --note '<é> & "x"' --from "$deployer" --generate-only >tx.json
        wasmd tx sign tx.json --from deployer --sign-mode $mode >signed.json
        hash=$(wasmd tx encode signed.json | base64 --decode | sha256sum | cut --characters -64)
        exits 0 "${hash^^}" marsd tx broadcast signed.json
    done
}

# The gas suffices for the first transaction of a seven-key multisig.
check_seven_keys() {
    members=(alice bob carol dave erin frank grace)
    for name in "${members[@]:3}"; do wasmd keys add "$name" --no-backup; done
    wasmd keys add seven --multisig "$(IFS=,; echo "${members[*]}")" --multisig-threshold 7
    seven=$(wasmd keys show seven --address)
    marsd tx bank send "$seven" 1MARS --from faucet
    marsd tx bank send faucet 1umars --from "$seven" --generate-only >tx.json
    for name in "${members[@]}"; do wasmd tx sign tx.json --multisig seven --from "$name" --sign-mode amino-json >"$name.json"; done
    wasmd tx multisign tx.json seven "${members[@]/%/.json}" >signed.json
    marsd tx broadcast signed.json
}

# A fee granter pays for an account without coins.
check_fee_grant() {
    holder=$(marsd keys add holder --no-backup --quiet)
    marsd tx token send holder 1XMS --from minter
    exits 5 "a coin for fees" marsd tx token send minter 1XMS --from holder
    wasmd tx feegrant grant "$deployer" "$holder" --fees 5000umars --generate-only >tx.json
    wasmd tx sign tx.json --from deployer | marsd tx broadcast -
    marsd tx token send minter 1XMS --from holder --fee-granter "$deployer"
}
