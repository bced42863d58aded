# Runs jobs of scripts/test side by side, for the other workflows.
name: Jobs

on:
  workflow_call:
    inputs:
      only:
        description: The name of one job; by default, all of them run
        type: string
        default: ""

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: echo "jobs=$(jq --null-input --compact-output --arg jobs "${ONLY:-$(scripts/test --jobs)}" '$jobs | split("\n")')" >>"$GITHUB_OUTPUT"
        env:
          ONLY: ${{ inputs.only }}

  run:
    name: ${{ matrix.job }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.list.outputs.jobs) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The caches hold builds and tools, never the result of a check. The job `standard` saves what most jobs need,
      # and `archive` the dependencies of a release build.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ contains(fromJSON('["archive", "install"]'), matrix.job) && 'release' || 'node' }}
          save-if: ${{ github.ref == 'refs/heads/main' && contains(fromJSON('["archive", "standard"]'), matrix.job) }}
      - uses: actions/cache/restore@v4
        id: tools
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/mars-*
            ~/.npm
            ~/go/pkg/mod
          key: tools-${{ hashFiles('engine/go.sum', '**/package-lock.json', 'ci/bootstrap/tools', 'scripts/tools/wasm-std', 'rust-toolchain.toml') }}
      - run: scripts/test --job "$JOB"
        env:
          JOB: ${{ matrix.job }}
      - uses: actions/cache/save@v4
        if: github.ref == 'refs/heads/main' && matrix.job == 'standard' && steps.tools.outputs.cache-hit != 'true'
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/mars-*
            ~/.npm
            ~/go/pkg/mod
          key: ${{ steps.tools.outputs.cache-primary-key }}
