# Finds mistakes in the corosync.conf files of a repository with GitLab CI, and changes that a running
# cluster would refuse or not survive. The merge request shows them as code quality and as failed tests.
#
# No image is published yet, so build the image, push it to a registry of yours, and write
# its name below.
#
# Copy this file to .gitlab-ci.yml, or add its content to yours.

lint-corosync:
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  image:
    # The Containerfile beside this file builds the same image.
    name: REGISTRY/IMAGE:0.1.0
    entrypoint: [""]
  variables:
    # Fetch all revisions, because the files are compared with an older one.
    GIT_DEPTH: 0
  script:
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
    - corosync-edit lint --base "$base" --format gitlab . >code-quality.json || true
    - corosync-edit lint --base "$base" --format junit . >junit.xml || true
    # This command decides if the job fails.
    - corosync-edit lint --base "$base" .
  artifacts:
    when: always
    reports:
      codequality: code-quality.json
      junit: junit.xml
