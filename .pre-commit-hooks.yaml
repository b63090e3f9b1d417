# Hooks for other repositories, for https://pre-commit.com.

# These use the corosync-edit in PATH.
- id: corosync-edit-lint
  name: lint corosync.conf
  description: Finds mistakes in corosync.conf files.
  entry: corosync-edit lint --quiet --base HEAD
  language: system
  files: (^|/)([^/]+\.)?corosync\.conf(\.[a-z0-9]+)?$

- id: corosync-edit-fmt
  name: format corosync.conf
  description: Corrects the indentation, spaces and line ends of corosync.conf files.
  entry: corosync-edit fmt
  language: system
  files: (^|/)([^/]+\.)?corosync\.conf$

# These use the wheel that you name in additional_dependencies; see Documentation/ci.md.
- id: corosync-edit-lint-wheel
  name: lint corosync.conf
  description: Finds mistakes in corosync.conf files.
  entry: corosync-edit lint --quiet --base HEAD
  language: python
  files: (^|/)([^/]+\.)?corosync\.conf(\.[a-z0-9]+)?$

- id: corosync-edit-fmt-wheel
  name: format corosync.conf
  description: Corrects the indentation, spaces and line ends of corosync.conf files.
  entry: corosync-edit fmt
  language: python
  files: (^|/)([^/]+\.)?corosync\.conf$
