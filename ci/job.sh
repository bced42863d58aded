# What the jobs in ci/jobs share. A job is a list of steps, and builds everything that they need.
# shellcheck shell=bash
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../scripts/tools/lib.sh"
case ${1-} in '') ;; -h | --help) usage; exit ;; *) misuse "expected no argument" ;; esac
cd "$root"
source scripts/tools/prerequisites.sh
require linux rust cc node xz curl jq flock ps

# Builds the web app, marsd and the contracts, for steps that use them. Those steps then find marsd in MARSD.
build_marsd() {
    step app/build
    MARSD=$(scripts/tools/marsd)
    export MARSD
    step scripts/tools/artifacts
}

scratch=$(mktemp --directory)
declare -A lanes=()
trap 'kill -TERM -- "${lanes[@]/#/-}" 2>/dev/null || true; wait; rm -rf "$scratch"' EXIT

# check COMMAND...: a step that nothing else depends on. If it fails, the job goes on until join_lanes, so that one run
# shows all failures.
check() { (step "$@") || echo "$*" >>"$scratch/failed"; }

# lane COMMAND...: starts a function or script in the background, in a process group that the trap can stop as a whole.
lane() {
    local name=$*
    set -m
    "$@" >"$scratch/${name//\//-}.log" 2>&1 </dev/null &
    lanes[$name]=$!
    set +m
}

# Waits for the lanes, and prints their output.
wait_for_lanes() {
    local name
    for name in "${!lanes[@]}"; do
        say "waiting for the lane $name"
        wait "${lanes[$name]}" || echo "the lane $name" >>"$scratch/failed"
        unset "lanes[$name]"
        cat "$scratch/${name//\//-}.log"
    done
}

# Waits for the lanes, and fails if any of them or any check did.
join_lanes() {
    wait_for_lanes
    [ ! -e "$scratch/failed" ] || die "failed:"$'\n'"$(cat "$scratch/failed")"
}
