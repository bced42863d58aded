# The checks of this repository. `make help` lists them, and `make -n TARGET` prints the commands of one.
# tests/README.md says when each runs.
#
# A target with several `::` rules runs them in order. With `make -k`, it goes on after one has failed.

SHELL := bash
.SHELLFLAGS := -o pipefail -c
.DEFAULT_GOAL := help
# Cargo would try to share the job slots of `make -j`.
unexport MAKEFLAGS MFLAGS

# .ci/run runs the required checks. The workflows ask for the other lists, as in `make list-release`.
checks.required := test test-integration test-e2e test-go test-browser lint check-generated
checks.pull-request := $(checks.required) test-browser-extended test-node test-compat test-docs check-wasm
checks.release := $(checks.pull-request) test-network test-interop test-runbooks test-sim test-mutants test-release test-docker
checks.nightly := $(checks.release) test-unpinned

.PHONY: $(checks.nightly) help format build build-tests build-node require-tools require-go

# The Rust tests are divided by package and module, in the filter language of cargo-nextest.
rust.nightly := test(/(^|::)nightly::/)
rust.long := package(=marsd) | test(/(^|::)long::/)
rust.unit := not ($(rust.long)) & not $(rust.nightly)
rust.integration := ($(rust.long)) & not $(rust.nightly)

target := $(or $(CARGO_TARGET_DIR),target)
absolute = $(shell realpath --canonicalize-missing --no-symlinks -- '$1')

# Scripts that find marsd in MARSD do not ask Cargo for it, so they never wait for Cargo's lock.
given_marsd := $(MARSD)
$(filter-out lint test-go test-sim test-mutants test-release test-docker,$(checks.nightly)): \
    export MARSD := $(call absolute,$(or $(MARSD),$(target)/node/marsd))

# The tools for Ethereum and Solana are large, so a script that asks for them fails.
test test-integration test-e2e: export MARS_WITHOUT_HYPERLANE := 1

# Prefixes for commands.
with_lib = source scripts/tools/lib.sh &&
with_scratch = scratch=$$(mktemp --directory) && trap 'rm -rf "$$scratch"' EXIT &&
with_go = $(with_lib) source engine/go.sh &&

# With -count, Go does not reuse the result of an earlier run.
go_test = $(with_go) LD_LIBRARY_PATH=$$LIBRARY_PATH go -C engine test -vet=off -count=1 -timeout=1h
go_flags = "$${flags[@]}"
go_nightly_flags = "$${flags[@]/netgo/netgo,nightly}"
# A Node.js that runs TypeScript.
node = "$$(ci/bootstrap/tools node)/node"
node_test = $(node) --test --test-reporter spec

##@ Development

help: ## Show this list
	@awk -F ':.*## ' '/^##@ / { print substr($$0, 5) } /^[a-z0-9-]+:.*## / { printf "  %-22s %s\n", $$1, $$2 }' Makefile

define build_marsd
MARSD='$(given_marsd)' scripts/tools/marsd
scripts/tools/artifacts
endef

build: require-tools ## Build the web app, marsd and the contracts
	app/build
	$(build_marsd)

# The same, but one run of Cargo compiles marsd and the tests, while npm installs. The tests report a failure of either.
build-tests: require-tools
	ci/bootstrap/tools cargo-nextest >/dev/null
	app/build
	app/install & scripts/nextest --no-run; wait
	$(build_marsd)

build-node: require-go ## Build marschaind
	engine/build --node

format: ## Format Rust and TypeScript
	cargo fmt --all
	app/install
	app/node_modules/.bin/biome check --write

require-tools:
	@$(with_lib) source scripts/tools/prerequisites.sh && script_name=make require_test_tools

require-go: require-tools
	@$(with_lib) source scripts/tools/prerequisites.sh && script_name=make require go

list-%:
	@echo $(or $(checks.$*),$(error expected list-required, list-pull-request, list-release or list-nightly))

##@ Required checks, which .ci/run runs

test:: build-tests ## Unit tests in Rust and TypeScript, and the README's commands
	scripts/nextest --filterset '$(rust.unit)' --no-fail-fast
test:: build-tests
	tests/app unit
test:: build-tests
	tests/readme "$$MARSD"

test-integration:: build ## marsd, long simulations, doctests, our scripts and hyperlane/
	scripts/nextest --filterset '$(rust.integration)' --no-fail-fast
test-integration:: build
	cargo test --quiet --locked --profile node --workspace --doc
test-integration:: build
	tests/scripts
test-integration:: build
	MARS_WITHOUT_HYPERLANE= tests/app hyperlane-unit

test-e2e:: build ## The whole protocol and a short launch, on the embedded chain
	tests/e2e/run --engine embedded --port-offset 5000
test-e2e:: build
	tests/rehearsal --short

test-go:: build-node ## The Go node: gofmt, go vet and its tests
	unformatted=$$(gofmt -l engine) && [ -z "$$unformatted" ] || { echo "run gofmt -w $$unformatted" >&2; exit 1; }
# Like the build, this trades memory for fewer garbage collections.
test-go:: build-node
	$(with_go) GOGC=400 go -C engine vet $(go_nightly_flags) ./...
test-go:: build-node
	$(go_test) $(go_flags) ./...

# The suites have their own ports and mostly wait, so they run side by side.
test-browser: build ## The web app in Chromium, in WebKit, and with Keplr's code
	ci/bootstrap/browser chromium webkit
	echo chromium keplr webkit | xargs --max-args 1 --max-procs 0 tests/app

# TypeScript is first, because it builds the web app, which marsd embeds.
lint: require-tools ## Formats, lints, types and licenses
	scripts/lint typescript fmt targets scripts manual deny clippy

check-generated:: require-tools ## prebuilt/, schemas, gas, figures, links and the Dockerfile
	$(with_scratch) scripts/tools/xtask prebuilt unpack "$$scratch/prebuilt" || \
	    { echo "to update prebuilt/, run scripts/generate checksums" >&2; exit 1; }
check-generated:: build
	scripts/generate --check gas schema figures
check-generated:: build
	scripts/lint links dockerfile

##@ Also for pull requests on GitHub

test-browser-extended:: build ## Accessibility, Firefox, page weight and a long history
	tests/app extended
test-browser-extended:: build
	tests/app firefox
test-browser-extended:: build
	tests/app speed
test-browser-extended:: build
	tests/app long-history

test-node:: require-go build ## The binaries marschaind and wasmd: install, start and upgrade
	engine/build
	tests/e2e/run --engine wasmd --port-offset 4000 deploy mint redeem swap gov cosmjs
test-node:: require-go build
	tests/engine
test-node:: require-go build
	tests/manual/run --separate docs/operate/validator.md docs/operate/node.md
test-node:: require-go build
	tests/start marschaind
# The linter of the workflows is written in Go.
test-node:: require-go
	scripts/lint workflows

tendermint = --locked --manifest-path tests/tendermint/Cargo.toml --target-dir '$(target)/tendermint'
test-compat:: build ## Earlier releases, proposal templates and tendermint-rs
	scripts/nextest --filterset '$(rust.nightly)' --no-fail-fast
test-compat:: build
	cargo test $(tendermint)
test-compat:: build
	cargo clippy $(tendermint) --all-targets -- -D warnings

test-docs:: build ## The manual's short examples, and the links of rustdoc
	tests/start guide
test-docs:: build
	tests/manual/run
test-docs:: build
	scripts/lint doc

check-wasm: build ## Compile the contracts, and compare them with prebuilt/
	scripts/generate checksums --check
	scripts/build-wasm
	tests/wasm forgery

##@ Nightly

test-network:: require-go build ## Four validators and IBC, under faults, load and upgrades
	tests/network
test-network:: require-go build
	tests/network --mars-chain
test-network:: require-go build
	tests/network --congestion
test-network:: require-go build
	tests/network --upgrade
# With the proposal for older releases, which skips the plans in between.
test-network:: require-go build
	PREVIOUS_RELEASE=0.18.0 tests/network --upgrade
test-network:: require-go build
	scripts/tools/build-tool marsd --example query_copy
	PATH=$$(ci/bootstrap/tools nginx):$$PATH QUERY_COPY='$(call absolute,$(target)/node/examples/query_copy)' tests/network --copy

test-interop:: require-go build ## Stock wasmd, USDC from another chain, Injective's node, and Hyperlane
	engine/build
	tests/e2e/run --engine wasmd
	tests/app wasmd
	tests/wasmd-cli
test-interop:: require-go build
	tests/app two-chains
test-interop:: require-go build
	tests/network --injective
test-interop:: require-go build
	engine/build
	hyperlane/install
	sdk/node_modules/.bin/tsc --project hyperlane/test/chains
	$(node) hyperlane/tools/pin.ts --check
	$(node_test) hyperlane/test/chains/all.test.ts
	$(node_test) hyperlane/test/chains/solana.test.ts
	tests/manual/run --separate hyperlane/OPERATING.md
	tests/app hyperlane

# Each rule first installs or builds its binaries, so that they do not count against the page's time limit.
test-runbooks:: require-go build ## The operators' pages, a halt, a public testnet and the alerts
	ci/bootstrap/tools tmkms
	tests/manual/run --long
test-runbooks:: require-go build
	engine/build
	scripts/tools/relayer
	tests/manual/run --separate --timeout 3600 docs/operate/halt.md
test-runbooks:: require-go build
	ci/bootstrap/tools nginx
	tests/manual/run --separate --timeout 3600 docs/operate/mars-chain.md
test-runbooks:: require-tools
	tests/alerts

test-sim:: require-tools ## Long simulations, crashes, and Go's race detector
	MARS_SIMULATION_STEPS=200000 cargo simulate invariants_always_hold
test-sim:: require-tools
	MARS_SIMULATION_STEPS=1000000 cargo simulate guarantees_always_hold
test-sim:: require-tools
	scripts/lab --check
test-sim:: require-tools
	MARS_NODE_CRASH_ROUNDS=1000 MARS_NODE_FAULT_ROUNDS=1000 MARSD_START_ROUNDS=200 scripts/nextest --profile crashes \
	    --filterset '(package(mars-node*) & test(/redb|faults/)) | (package(=marsd) & test(start))'
# The genesis time would otherwise be the clock's, so a failure could not be repeated.
# Some seeds soon leave every block empty, so look at opsCount in the output before you change this one.
test-sim:: build-node
	$(go_test) $(go_nightly_flags) -v -run TestTheSDKsSimulator ./node -GenesisTime 1800000000 \
	    -Seed $(or $(MARS_SIMULATION_SEED),3) -NumBlocks $(or $(MARS_SIMULATION_BLOCKS),40) -BlockSize 25
test-sim:: build-node
	MARS_PREVIOUS_NODE=$$(engine/build-previous) && export MARS_PREVIOUS_NODE && $(go_test) $(go_nightly_flags) \
	    -ldflags '-X github.com/CosmWasm/wasmd/app.Bech32Prefix=mars' -run TestThePreviousRelease ./node
test-sim:: build-node
	$(go_test) $(go_nightly_flags) -v -run TwentyRestarts ./node/reindex
test-sim:: build-node
	tests=$$(sed -n 's/^func \(Test\w*\).*/\1/p' engine/node/{agreement,crowd,execution,readers}_test.go | paste -sd '|') && \
	    $(go_test) $(go_flags) -race -run "$$tests" ./node

test-mutants: require-tools ## Mutation tests of the contracts
	scripts/mutants

test-release:: require-go ## The archive, cargo install, a fresh clone and reproducible wasm
	$(with_scratch) archive=$$(scripts/tools/xtask dist --out "$$scratch") && \
	    tests/release archive "$$archive" && tests/rehearsal "$$archive"
test-release:: require-tools
	tests/release install
	cd contracts/swap && cargo test --quiet
test-release:: require-tools
	$(with_scratch) git clone --quiet . "$$scratch/clone" && cd "$$scratch/clone" && \
	    env -u CARGO_TARGET_DIR -u MARSD cargo test --no-fail-fast
test-release:: require-tools
	tests/wasm determinism

test-docker: require-tools ## The containers, and the auditors' build of the contracts
	tests/containers/run

# These can fail without a change of ours: the fuzzer has no seed, and the other projects' dependencies are not locked.
test-unpinned:: require-tools ## Fuzzing, DAO DAO and Astroport; does not block a release
	scripts/fuzz
test-unpinned:: build
	tests/e2e/run astroport dao-dao
