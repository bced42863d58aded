# The shell in which tests/manual/run runs one page. It starts in a temporary folder that looks like a checkout, with a
# temporary HOME. Setups and comments can use the functions below, $root, $PORT_OFFSET and $REAL_HOME.
# shellcheck shell=bash
set -euo pipefail
root=$PWD
unset "${!MARSD_@}"
export REAL_HOME=$HOME XDG_CACHE_HOME=${XDG_CACHE_HOME:-$HOME/.cache}
export HOME=$MANUAL_FOLDER/home PATH=$root/tests/manual/lib:$PATH
export MARSD_HOME=$HOME/.marsd MARSD_KEYRING_BACKEND=test
mkdir -p "$MARSD_HOME" "$MANUAL_FOLDER/work"
cd "$MANUAL_FOLDER/work"
cp --recursive "$root/deploy" .
ln -s "$root"/{artifacts,engine,examples,packages,schema,scripts,sdk} .
manual_servers=()

# step LINE COMMAND: runs a command of the page.
step() {
    echo "$1" >"$MANUAL_FOLDER/line"
    eval "$2" >"$MANUAL_FOLDER/$1.out" 2>&1
}

# background LINE COMMAND CHECK: starts a server of the page.
background() { step "$1" "serve ${2@Q} ${3@Q}"; }

# serve COMMAND CHECK: starts a server in its own process group, and waits until CHECK succeeds.
serve() {
    local deadline=$((SECONDS + 600))
    set -m
    (eval "$1") &
    set +m
    manual_servers+=($!)
    until eval "$2" &>/dev/null; do
        kill -0 "${manual_servers[-1]}" 2>/dev/null || { echo "the server exited before this succeeded: $2"; return 1; }
        [ $SECONDS -lt $deadline ] || { echo "timed out waiting for: $2"; return 1; }
        sleep 0.2
    done
}

# Stops the most recent server, and waits until all its processes have exited.
stop_background() {
    local group=${manual_servers[-1]}
    unset 'manual_servers[-1]'
    kill -- "-$group"
    wait "$group" 2>/dev/null || true
    while ps -A -o pgid=,stat= | awk -v group="$group" '$1 == group && $2 !~ /^Z/ { n++ } END { exit !n }'; do sleep 0.1; done
}

# The CHECK for `marsd up` and `marsd start`.
chain_is_ready() { [ -e "$MANUAL_FOLDER/ready" ]; }

# Starts a chain whose clock advances by one second per block, so that its output is reproducible.
start_chain() { serve "marsd start --step 1s --log-level warn" chain_is_ready; }

# start_protocol NAME: starts such a chain with deploy/NAME.toml. Deploying takes longer than most pages, so
# the result is cached until marsd, a contract or a deployment file changes.
start_protocol() {
    local cache=$CARGO_TARGET_DIR/manual/$1 key lock
    key=$(cat "$MARSD" artifacts/*.wasm deploy/*.toml "$root/tests/manual/lib/shell.sh" | cksum)
    mkdir -p "$cache"
    exec {lock}>"$cache/lock"
    flock "$lock"
    if [ "$key" = "$(cat "$cache/key" 2>/dev/null)" ]; then
        cp --archive "$cache/home/." "$MARSD_HOME"
        # The cache may come from a run with other ports, and marsd keeps an RPC address that is still in use.
        # With the right one, it updates the other addresses itself.
        sed --in-place -E "s/127\.0\.0\.1:[0-9]+/127.0.0.1:$((26657 + PORT_OFFSET))/g" "$MARSD_HOME/network.json"
    else
        start_chain
        marsd deploy "deploy/$1.toml" --yes
        stop_background
        rm -rf "${cache:?}"/{key,home}
        cp --archive "$MARSD_HOME" "$cache/home"
        echo "$key" >"$cache/key"
    fi
    exec {lock}>&-
    start_chain
}

# The short setups.

# No chain: the page needs none, or starts its own.
setup_none() { :; }

# An empty embedded chain.
setup_chain() { start_chain; }

# The guides' chain of docs/guides/tutorial.md.
setup_local() { start_protocol local; }

# The guides' chain before the launch.
setup_before_launch() { start_protocol before-launch; }

# `marsd up`, with live prices. It continues the cached chain, which saves the deployment.
setup_up() {
    start_protocol local
    stop_background
    serve "marsd up" chain_is_ready
}

# A stand-in for a downloaded release archive, with the marsd under test. tests/release tests the real archive.
setup_download() {
    mkdir -p marsd-test/{bin,share}
    cp "$(command -v marsd)" marsd-test/bin
    tar --create --gzip --remove-files --file marsd-test.tar.gz marsd-test
    sha256sum marsd-test.tar.gz >marsd-test.tar.gz.sha256
}

# shellcheck source=/dev/null
source "$MANUAL_FOLDER/script"
touch "$MANUAL_FOLDER/finished"
