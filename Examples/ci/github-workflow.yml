# Finds mistakes in the corosync.conf files of a repository with GitHub Actions, and changes that a
# running cluster would refuse or not survive. The pull request shows each finding at its line.
#
# There is no release to download yet, so commit a copy of the action to your repository:
#   git -C /path/to/corosync-edit archive --prefix .github/actions/corosync-edit/ HEAD | tar -x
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
      - uses: actions/checkout@v7
      - uses: ./.github/actions/corosync-edit
        with:
          paths: .
          options: --corosync 3.1.7
