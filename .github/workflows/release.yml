# Builds, tests and publishes a release when its tag is pushed. A manual run is a rehearsal: it leaves
# the packages as artifacts, and publishes nothing. Packaging/README.md has the steps.

name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      target: test-all
      # The image gets each new Swift 6.3, whose new warnings must not hold up a release.
      allow-warnings: true

  # If arm64 fails here or in the next job, the release is published without it. The timeouts are on
  # the steps, because the timeout of a job cancels it, which continue-on-error does not cover.
  build:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ endsWith(matrix.runner, '-arm') }}
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends make
        timeout-minutes: 10
      - uses: actions/checkout@v7
        timeout-minutes: 10
      - run: git config --system safe.directory "$PWD"
        timeout-minutes: 10
      - run: make dist PACKAGES=dist
        timeout-minutes: 150
      - uses: actions/upload-artifact@v7
        timeout-minutes: 10
        with:
          name: packages-${{ matrix.runner }}
          path: dist

  # Outside a container, because this boots machines and needs Docker.
  try:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ endsWith(matrix.runner, '-arm') }}
    steps:
      - uses: actions/checkout@v7
        timeout-minutes: 10
      - uses: actions/download-artifact@v8
        timeout-minutes: 10
        with:
          name: packages-${{ matrix.runner }}
          path: dist
      - uses: mamba-org/setup-micromamba@v3
        timeout-minutes: 10
      - run: sudo env "PATH=$PATH" make test-dist PACKAGES=dist
        timeout-minutes: 45
      - run: make image PACKAGES=dist
        timeout-minutes: 20
        continue-on-error: true
      - uses: actions/upload-artifact@v7
        timeout-minutes: 10
        with:
          name: tested-${{ matrix.runner }}
          path: dist

  publish:
    needs: [test, try]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: tested-*
          path: dist
          merge-multiple: true
      - run: make publish VERSION="$GITHUB_REF_NAME" PACKAGES=dist
        env:
          GH_TOKEN: ${{ github.token }}

  image:
    needs: publish
    if: vars.PUBLISH_IMAGE == 'true'
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          make publish-image VERSION="$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}

  pypi:
    needs: publish
    if: vars.PUBLISH_PYPI == 'true'
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: read
      # PyPI trusts this workflow, so no password is stored.
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - run: make publish-pypi VERSION="$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
