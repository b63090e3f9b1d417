# Builds, tests and publishes a release when its tag is pushed. Packaging/README.md has the steps.

name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      target: test-all

  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends make
      - uses: actions/checkout@v4
      - run: git config --system safe.directory "$PWD"
      - run: make dist PACKAGES=dist
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.runner }}
          path: dist

  # Outside a container, because this boots machines and needs Docker.
  try:
    needs: build
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: packages-${{ matrix.runner }}
          path: dist
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" make test-dist PACKAGES=dist
      - run: make image PACKAGES=dist
      - uses: actions/upload-artifact@v4
        with:
          name: image-${{ matrix.runner }}
          path: dist/*-image.tar.gz

  publish:
    needs: [test, try]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write
      packages: write
      # PyPI trusts this workflow, so no password is stored.
      id-token: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: dist
          merge-multiple: true
      - run: |
          docker login "$(cut -d / -f 1 Packaging/image-name)" \
            --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          make publish VERSION="$GITHUB_REF_NAME" PACKAGES=dist
        env:
          GH_TOKEN: ${{ github.token }}
