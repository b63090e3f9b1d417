# Hooks for other repositories, for https://pre-commit.com; see Examples/ci/pre-commit-config.yaml.
# The lint hooks get all changed files, and the program picks those that "lint ." would.

# These use the corosync-edit in PATH, or else download the release.
- id: corosync-edit-lint
  name: lint corosync.conf
  description: Checks corosync.conf files for errors and unsafe changes.
  entry: Packaging/hook lint
  require_serial: true
  language: script
  types: []
  types_or: [file, symlink]

- id: corosync-edit-fmt
  name: format corosync.conf
  description: Corrects the indentation, spacing and line endings of corosync.conf files.
  entry: Packaging/hook fmt --discover
  require_serial: true
  language: script
  files: (^|/)([^/]+\.)?corosync\.conf$

# These use the wheel that you name in additional_dependencies.
- id: corosync-edit-lint-wheel
  name: lint corosync.conf
  description: Checks corosync.conf files for errors and unsafe changes.
  entry: >-
    sh -c 'exec corosync-edit lint --quiet --discover
    --base "${PRE_COMMIT_FROM_REF:-HEAD}...${PRE_COMMIT_TO_REF:-HEAD}" "$@"' sh
  require_serial: true
  language: python
  types: []
  types_or: [file, symlink]

- id: corosync-edit-fmt-wheel
  name: format corosync.conf
  description: Corrects the indentation, spacing and line endings of corosync.conf files.
  entry: corosync-edit fmt --discover
  language: python
  files: (^|/)([^/]+\.)?corosync\.conf$
