# Runs targets of the Makefile side by side, for the other workflows.
name: Jobs

on:
  workflow_call:
    inputs:
      suite:
        description: Which list of the Makefile to run; pull-request, release or nightly
        type: string
        required: true

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      targets: ${{ steps.list.outputs.targets }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: list
        run: |
          targets=$(make --silent "list-$SUITE")
          echo "targets=$(jq --raw-input --compact-output 'split(" ")' <<<"$targets")" >>"$GITHUB_OUTPUT"
        env:
          SUITE: ${{ inputs.suite }}

  run:
    name: ${{ matrix.target }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        target: ${{ fromJSON(needs.list.outputs.targets) }}
    runs-on: ubuntu-24.04
    container:
      # The system on which the checks were written. Only `test-docker` runs without one, because it needs Docker.
      image: ${{ matrix.target != 'test-docker' && 'debian:12' || '' }}
      # Tests wait for stopped nodes to disappear, which needs an init process. Chromium needs the shared memory.
      # `test-network` mounts a small disk, to fill it.
      options: --init --shm-size 2g ${{ matrix.target == 'test-network' && '--cap-add SYS_ADMIN --security-opt apparmor=unconfined' || '' }}
    timeout-minutes: 360
    steps:
      # Without Git, the checkout would have no history, from which engine/build-previous builds earlier nodes.
      - if: job.container.id
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The caches hold builds and tools, never the result of a check. `test` saves what most checks need,
      # `lint` what clippy has checked, `test-node` the tools and Go's builds, and `test-release` the dependencies of a release build.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ matrix.target == 'test-release' && 'release' || matrix.target == 'lint' && 'lint' || 'node' }}
          save-if: ${{ github.ref == 'refs/heads/main' && contains(fromJSON('["lint", "test", "test-release"]'), matrix.target) }}
      - uses: actions/cache/restore@v5
        id: tools
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/mars-*
            ~/.npm
            ~/go/pkg/mod
          key: tools-${{ hashFiles('engine/go.sum', '**/package-lock.json', 'ci/bootstrap/tools', 'scripts/tools/wasm-std', 'rust-toolchain.toml') }}
      - run: make --keep-going "$TARGET"
        env:
          TARGET: ${{ matrix.target }}
      - uses: actions/cache/save@v5
        if: github.ref == 'refs/heads/main' && matrix.target == 'test-node' && steps.tools.outputs.cache-hit != 'true'
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/mars-*
            ~/.npm
            ~/go/pkg/mod
          key: ${{ steps.tools.outputs.cache-primary-key }}
