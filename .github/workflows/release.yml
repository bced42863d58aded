name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

env:
  CARGO_INCREMENTAL: 0

jobs:
  test:
    permissions:
      contents: read
    uses: ./.github/workflows/jobs.yml

  # Without caches, so that the published files depend on the sources alone.
  build:
    permissions:
      contents: read
    runs-on: ubuntu-22.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask dist
      - run: cargo xtask dist-node
      - run: cargo xtask dist-node --prefix marsusd
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: target/dist/*.tar.gz*
          if-no-files-found: error

  # A separate job, so that the build and its dependencies never hold a token that can write.
  publish:
    needs: [test, build]
    permissions:
      contents: write
    runs-on: ubuntu-22.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
      # No file matches if the tag differs from the version of marsd, so nothing is published.
      - run: gh release create "$TAG" --verify-tag --generate-notes {marsd,marschaind,marsusdchaind}-"${TAG#v}"-*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
