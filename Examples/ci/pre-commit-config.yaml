# Formats and checks corosync.conf files before each commit, with https://pre-commit.com.
#
# Copy this file to .pre-commit-config.yaml, or add the hooks to yours.
#
# These hooks use the corosync-edit in PATH. If there is none, their first run downloads the release.
# To let pip install the program instead, use the hooks corosync-edit-fmt-wheel and
# corosync-edit-lint-wheel, with "additional_dependencies: [corosync-edit]" or the address of a wheel.
#
# In CI, check a whole branch: pre-commit run --from-ref origin/main --to-ref HEAD
# The hooks read the files that are checked out; before the push of another branch they fail.

repos:
  - repo: https://github.com/OWNER/corosync-edit
    rev: 0.1.0
    hooks:
      - id: corosync-edit-fmt
      - id: corosync-edit-lint
