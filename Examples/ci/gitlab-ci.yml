# Finds mistakes in the corosync.conf files of a repository with GitLab CI, and changes that a running
# cluster would refuse or not survive. The merge request shows them as code quality and as failed tests.
#
# 1. Copy this file to .gitlab-ci.yml, or add its content to yours.
# 2. Set COROSYNC_EDIT_REPOSITORY to the address of corosync-edit's repository.
#
# The first run builds the program. Later runs take it from the cache.

variables:
  COROSYNC_EDIT_REPOSITORY: https://example.org/corosync-edit.git
  COROSYNC_EDIT_VERSION: main

.on-changes:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

build-corosync-edit:
  extends: .on-changes
  stage: build
  image: swift:6.3-bookworm
  cache:
    key: corosync-edit-$COROSYNC_EDIT_VERSION
    paths: [.tools/]
  script:
    - |
      if [ ! -x .tools/corosync-edit ]; then
        git clone --depth 1 --branch "$COROSYNC_EDIT_VERSION" "$COROSYNC_EDIT_REPOSITORY" source
        swift build --package-path source -c release --disable-default-traits --static-swift-stdlib \
          -Xswiftc -static-executable --product corosync-edit
        install -D source/.build/release/corosync-edit .tools/corosync-edit
      fi
  artifacts:
    paths: [.tools/]

lint-corosync:
  extends: .on-changes
  stage: test
  # Any image with git will do.
  image: buildpack-deps:bookworm-scm
  variables:
    # Fetch all revisions, because the files are compared with an older one.
    GIT_DEPTH: 0
  script:
    - git config --global --add safe.directory "$PWD"
    - |
      # The start of the merge request, or else the commit before the push; zeros mean that there is none.
      base=${CI_MERGE_REQUEST_DIFF_BASE_SHA:-$CI_COMMIT_BEFORE_SHA}
      case $base in *[!0]*) ;; *) base=HEAD ;; esac
      if [ -n "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME" ] && [ "$CI_MERGE_REQUEST_PROJECT_ID" = "$CI_PROJECT_ID" ]; then
        # The target may have raised config_version meanwhile.
        git fetch --quiet origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
        base=$(git rev-parse FETCH_HEAD)
      fi
      # After a forced push, the commit before it is on no branch.
      git cat-file -e "$base" 2>/dev/null || git fetch --quiet origin "$base"
    - .tools/corosync-edit lint --base "$base" --format gitlab . >code-quality.json || true
    - .tools/corosync-edit lint --base "$base" --format junit . >junit.xml || true
    # This command decides if the job fails.
    - .tools/corosync-edit lint --base "$base" .
  artifacts:
    when: always
    reports:
      codequality: code-quality.json
      junit: junit.xml
