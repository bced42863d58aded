# Runs jobs of scripts/test side by side, for the other workflows.
name: Jobs

on:
  workflow_call:
    inputs:
      required:
        description: Run only the jobs that a pull request must pass
        type: boolean
        default: false

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0

jobs:
  list:
    runs-on: ubuntu-22.04
    timeout-minutes: 5
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: |
          if [ "$REQUIRED" = true ]; then
            # Each job has its own machine here, so there is time for the long builds that .ci/run leaves out.
            jobs=$(printf '%s\n' standard engine rebuild tendermint; cat ci/required)
          else
            jobs=$(scripts/test --jobs)
          fi
          echo "jobs=$(jq --null-input --compact-output --arg jobs "$jobs" '$jobs | split("\n")')" >>"$GITHUB_OUTPUT"
        env:
          REQUIRED: ${{ inputs.required }}

  run:
    name: ${{ matrix.job }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.list.outputs.jobs) }}
    # The oldest system that a release supports. What a newer one links does not start there.
    runs-on: ubuntu-22.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The caches hold builds and tools, never the result of a check. The job `standard` saves what most jobs need,
      # `lint` what clippy has checked, `engine` the tools and Go's builds, and `archive` the dependencies of a release build.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ contains(fromJSON('["archive", "install"]'), matrix.job) && 'release' || matrix.job == 'lint' && 'lint' || 'node' }}
          save-if: ${{ github.ref == 'refs/heads/main' && contains(fromJSON('["archive", "lint", "standard"]'), matrix.job) }}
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
        if: github.ref == 'refs/heads/main' && matrix.job == 'engine' && steps.tools.outputs.cache-hit != 'true'
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/mars-*
            ~/.npm
            ~/go/pkg/mod
          key: ${{ steps.tools.outputs.cache-primary-key }}
