# Turns a tag such as v0.03.0 into a release with the packages and their checksums.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - name: Check that the tag is the version of these sources
        run: test "$(corelink-host/src/main/sh/version | sed -n 's/^version=/v/p')" = "$GITHUB_REF_NAME"
      - run: ./verify
      - run: ./verify --release
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { sections++; next } sections == 1' CHANGELOG.md >"$RUNNER_TEMP/notes.md"
          (cd target/release && sha256sum -- *) >"$RUNNER_TEMP/SHA256SUMS"
          gh release create "$GITHUB_REF_NAME" target/release/* "$RUNNER_TEMP/SHA256SUMS" --verify-tag --notes-file "$RUNNER_TEMP/notes.md"
