#!/bin/sh
# The shell step of a freestyle job that Gitea's webhook starts: it checks the commit out, and runs ci.sh.
# Variables: payload (the job's parameter), REPOSITORY (its address), those of ci.sh, and CANARY for options of a release.
set -eu

field() { printf %s "${payload:?}" | jq -r "$1"; }

check_out() {
  git init -q source
  cd source
  git fetch -q --depth 1 "$REPOSITORY" "$1"
  git checkout -q --force FETCH_HEAD
  git clean -qfdx
}

case $(field '.action // .ref') in
  opened | reopened | synchronized)
    if [ "$(field '.pull_request | .head.repo_id == .base.repo_id')" != true ]; then
      echo "A pull request from a fork gets no preview, because its ci.sh would have the team's token."
      exit 0
    fi
    check_out "$(field .pull_request.head.sha)"
    ./ci.sh preview "$(field .number)"
    ;;
  closed)
    check_out main
    ./ci.sh close "$(field .number)"
    ;;
  refs/heads/main)
    check_out main
    # shellcheck disable=SC2086 # several options
    ./ci.sh release ${CANARY:-}
    ;;
esac
