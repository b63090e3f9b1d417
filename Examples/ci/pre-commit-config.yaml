# Formats and checks corosync.conf files before each commit, with https://pre-commit.com.
#
# Copy this file to .pre-commit-config.yaml, or add the hooks to yours.
# The first hook indents with tabs, unless "indent" in .corosync-edit says otherwise; see lint-settings.
#
# There is no release to download yet, so set "repo" to the path or URL of your clone of corosync-edit.
# "pre-commit autoupdate --repo PATH-OR-URL" then pins "rev", and leaves your other hooks alone.
#
# These hooks use the corosync-edit in PATH. If there is none, their first run downloads or builds it.
# To let pip install the program instead, use the hooks corosync-edit-fmt-wheel and
# corosync-edit-lint-wheel, with the path or URL of a wheel in "additional_dependencies".
#
# In CI, check a whole branch: pre-commit run --from-ref origin/main --to-ref HEAD
# The hooks read the files that are checked out; before the push of another branch they fail.

repos:
  - repo: /path/to/corosync-edit
    rev: HEAD
    hooks:
      - id: corosync-edit-fmt
      - id: corosync-edit-lint
