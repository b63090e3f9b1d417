skip_list:
  # The collection is not published on Galaxy, and the project's CHANGELOG.md covers it.
  - galaxy[no-changelog]
  - galaxy[no-repository]
  # Debian 12 has ansible-core 2.14.
  - meta-runtime[unsupported-version]
