# Runs the tests that take too long for every pull request.

name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      target: test-all

  # Half of the runs have new seeds each night.
  simulate:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends make
      - uses: actions/checkout@v7
      - run: make simulate RUNS=2000
      - run: make search-flaws
        if: ${{ !cancelled() }}

  # The commands that work for any Swift package, with only the packages that CONTRIBUTING.md names.
  swift:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends libcmap-dev libcfg-dev libvotequorum-dev libcpg-dev
      - uses: actions/checkout@v7
      - run: swift build
      - run: swift test
