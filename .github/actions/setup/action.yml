name: Set up
description: Installs the languages and the package manager that the scripts use. The scripts install the rest.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 20
    - uses: actions/setup-go@v5
      with:
        go-version: "1.26"
        cache: false
    # With it, ci/bootstrap/tools downloads the test tools instead of compiling them.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
