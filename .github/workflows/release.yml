name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

env:
  CARGO_INCREMENTAL: 0

jobs:
  build:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - run: scripts/test --all
      - run: cargo xtask dist
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: target/dist/marsd-*.tar.gz*
          if-no-files-found: error

  # A separate job, so that the build and its dependencies never hold a token that can write.
  publish:
    needs: build
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
      # No file matches if the tag differs from the version of marsd, so nothing is published.
      - run: gh release create "$TAG" --verify-tag --generate-notes marsd-"${TAG#v}"-*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
