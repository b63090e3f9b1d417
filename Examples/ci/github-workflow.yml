# Finds mistakes in the corosync.conf files of a repository with GitHub Actions, and changes that a
# running cluster would refuse or not survive. The pull request shows each finding at its line.
#
# 1. Copy this file to .github/workflows/corosync-lint.yml.
# 2. In the settings of your repository, add the variable COROSYNC_EDIT_REPOSITORY. Its value is the
#    OWNER/NAME of corosync-edit's repository.
#
# The first run builds the program. Later runs take it from the cache.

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

      # "lint" does not look into hidden folders, so it ignores this one.
      - uses: actions/checkout@v4
        with:
          repository: ${{ vars.COROSYNC_EDIT_REPOSITORY }}
          path: .tools/corosync-edit

      - uses: ./.tools/corosync-edit
        with:
          paths: .
          options: --corosync 3.1.7
