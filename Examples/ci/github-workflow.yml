# Finds mistakes in the corosync.conf files of a repository with GitHub Actions, and changes that a
# running cluster would refuse or not survive. The pull request shows each finding at its line.
#
# Copy this file to .github/workflows/corosync-lint.yml.

name: lint corosync.conf

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  lint:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/corosync-edit@0.1.0
        with:
          paths: .
          options: --corosync 3.1.7
