# Formats and checks corosync.conf files before each commit, with https://pre-commit.com.
#
# 1. Copy this file to .pre-commit-config.yaml, or add the hooks to yours.
# 2. Write the address of corosync-edit's repository after "repo".
#
# These hooks use the corosync-edit in PATH. To let pre-commit install the program, put its wheel
# ("make wheel") on a server, and use the hooks corosync-edit-fmt-wheel and corosync-edit-lint-wheel
# with "additional_dependencies: [ADDRESS OF THE WHEEL]".
#
# In CI, check a whole branch: pre-commit run --from-ref origin/main --to-ref HEAD
# The hooks read the files that are checked out; before the push of another branch they fail.

repos:
  - repo: https://example.org/corosync-edit.git
    rev: 0.1.0
    hooks:
      - id: corosync-edit-fmt
      - id: corosync-edit-lint
