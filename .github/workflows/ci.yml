# Runs .ci/run for every pull request and for the main branch. Other workflows call it for all tests.

name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      target:
        description: The make target that runs the tests.
        type: string
        required: true
      allow-warnings:
        description: Whether warnings of the Swift tools are accepted.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    container:
      image: swift:6.3-bookworm
      # The tests start real clusters in namespaces, and leave ended daemons to the first process.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
      - run: git config --system safe.directory "$PWD"
      - run: .ci/run "$TARGET"
        env:
          TARGET: ${{ inputs.target || 'test' }}
          COROSYNC_EDIT_ALLOW_WARNINGS: ${{ inputs.allow-warnings && 'yes' || '' }}

  # The container has no micromamba, with which .ci/run would install actionlint.
  workflows:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: docker://rhysd/actionlint:1.7.12
