# A tag publishes a release. Started by hand, this does everything else, and keeps the files as the artifact `release`.
name: Release

on:
  push:
    tags: ["v[0-9]*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0

jobs:
  # First, so that a wrong tag or changelog fails within a minute.
  notes:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 5
    steps:
      - &checkout
        uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: ci/publish/notes "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$TAG"
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}

  test:
    needs: notes
    uses: ./.github/workflows/jobs.yml
    with:
      suite: release

  # Without caches, so that the published files depend on the sources alone.
  archives:
    needs: notes
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, container: "debian:12", untried: false }
          - { runner: ubuntu-24.04-arm, container: "debian:12", untried: true }
          - { runner: macos-15, container: "", untried: true }
    runs-on: ${{ matrix.runner }}
    # What Ubuntu 24.04 links would not start on the oldest systems that a release supports.
    container: ${{ matrix.container }}
    continue-on-error: ${{ matrix.untried }}
    timeout-minutes: 180
    steps:
      - *checkout
      - uses: ./.github/actions/setup
      - run: ci/publish/archives target/dist
      - &upload
        uses: actions/upload-artifact@v7
        with:
          name: dist-${{ github.job }}-${{ matrix.runner }}
          path: target/dist
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
          overwrite: true

  images:
    needs: notes
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, untried: false }
          - { runner: ubuntu-24.04-arm, untried: true }
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ matrix.untried }}
    timeout-minutes: 180
    steps:
      - *checkout
      - run: ci/publish/images target/dist --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - *upload

  assemble:
    needs: [notes, archives, images]
    # Also after an untested platform has timed out. The script decides which files may be missing.
    if: ${{ !cancelled() && needs.notes.result == 'success' }}
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 20
    steps:
      - *checkout
      - uses: actions/download-artifact@v8
        with:
          pattern: dist-*
          merge-multiple: true
          path: release/files
      - run: |
          ci/publish/notes "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >release/notes.md
          ci/publish/assemble release/files >>release/notes.md
          cat release/notes.md >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release
          compression-level: 0
          retention-days: 7
          overwrite: true

  # A separate job, so that the builds and their dependencies never hold a token that can write.
  publish:
    needs: [test, assemble]
    if: ${{ !cancelled() && github.event_name == 'push' && needs.test.result == 'success' && needs.assemble.result == 'success' }}
    permissions:
      contents: write
      packages: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      GH_TOKEN: ${{ github.token }}
      REGISTRY: ${{ vars.IMAGE_REGISTRY }}
    steps:
      - *checkout
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      # Before the release, because only this step can be repeated after it has succeeded.
      - if: env.REGISTRY
        run: |
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          ci/publish/push release/files "$REGISTRY/$GITHUB_REPOSITORY"
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "Mars ${GITHUB_REF_NAME#v}" --notes-file release/notes.md release/files/*
