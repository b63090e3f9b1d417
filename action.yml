# Finds mistakes in the corosync.conf files of a repository with GitHub Actions. This needs no corosync.
# Examples/ci/github-workflow.yml shows how to use it.

name: Lint corosync.conf
description: Checks corosync.conf files for errors and unsafe changes, and annotates the pull request.

inputs:
  paths:
    description: Files and directories, separated by spaces.
    default: .
  options:
    description: "Options of \"corosync-edit lint\", such as: --for proxmox --corosync 3.1.7"
    default: ""
  program:
    description: The path of a corosync-edit. Without it, the first run downloads the release, or builds the program if there is none. Later runs take it from the cache.
    default: ""
  sha256:
    description: The expected digest of the release's SHA256SUMS, which guards against a replaced release.
    default: ""

runs:
  using: composite
  steps:
    - name: Tell the sources apart
      id: sources
      if: inputs.program == ''
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        digest=$(find Package.* Sources -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum)
        echo "digest=${digest%% *}" >>"$GITHUB_OUTPUT"
        # The program for one C library may not start with another.
        echo "libc=$(getconf GNU_LIBC_VERSION 2>/dev/null | tr -d ' ')" >>"$GITHUB_OUTPUT"

    - id: cache
      if: inputs.program == ''
      uses: actions/cache@v5
      with:
        path: ~/.cache/corosync-edit
        key: corosync-edit-${{ runner.arch }}-${{ steps.sources.outputs.libc }}-${{ steps.sources.outputs.digest }}-${{ inputs.sha256 }}

    - name: Get the program
      if: inputs.program == '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        COROSYNC_EDIT_SHA256: ${{ inputs.sha256 }}
      run: |
        "$GITHUB_ACTION_PATH/Packaging/get_program.py" ~/.cache/corosync-edit

    - name: Lint
      shell: bash
      env:
        PROGRAM: ${{ inputs.program }}
        PATHS: ${{ inputs.paths }}
        OPTIONS: ${{ inputs.options }}
        # The target of a pull request; on the default branch the commit before the push; else that branch.
        BASE: >-
          ${{ github.base_ref
          || github.ref_name == github.event.repository.default_branch && github.event.before
          || github.event.repository.default_branch }}
      run: |
        if [[ $BASE =~ ^0*$ ]]; then
          base=HEAD
        elif [[ $(git rev-parse --is-shallow-repository) == true ]]; then
          # The merge base can be anywhere in the history.
          git fetch --quiet --no-tags --unshallow origin "$BASE"
          base=$(git rev-parse FETCH_HEAD)
        else
          base=$(git rev-parse --verify --quiet "origin/$BASE") || base=$BASE
          # After a forced push, the commit before it is on no branch.
          git cat-file -e "$base" 2>/dev/null || git fetch --quiet --no-tags origin "$base"
        fi
        # OPTIONS and PATHS have no quotes, so that the shell splits them into words.
        "${PROGRAM:-$HOME/.cache/corosync-edit/corosync-edit}" lint --format github \
          --base "$base" $OPTIONS -- $PATHS
