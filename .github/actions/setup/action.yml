name: Set up
description: Installs the system's packages, the languages and micromamba. The scripts install the rest.

runs:
  using: composite
  steps:
    # GitHub's own machines have these packages, and rustup.
    - if: job.container.id
      shell: bash
      run: |
        ci/bootstrap/debian
        echo LANG=C.UTF-8 >>"$GITHUB_ENV"
        curl --fail --silent --show-error --retry 3 https://sh.rustup.rs |
          sh -s -- -y --no-modify-path --default-toolchain none
        echo "$HOME/.cargo/bin" >>"$GITHUB_PATH"
    # The version and components in rust-toolchain.toml. The manual's tests also run Cargo outside the checkout.
    - shell: bash
      run: |
        rustup toolchain install --no-self-update
        rustup default "$(rustup show active-toolchain | cut -d ' ' -f 1)"
    - uses: actions/setup-node@v6
      with:
        node-version: 24
        package-manager-cache: false
    - if: runner.os == 'Linux'
      uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        # The runner's own copy can be older than `go_release` in engine/go.sh, which ci/advisories checks.
        check-latest: true
        cache: false
    # With it, ci/bootstrap/tools downloads the test tools instead of compiling them.
    - if: runner.os == 'Linux'
      uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-version: 2.7.0-0
        init-shell: none
        post-cleanup: none
