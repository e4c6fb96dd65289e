#!/bin/sh
# The steps of the Jenkinsfile for any CI system. Run it in a checkout of the commit.
#   ci.sh preview NUMBER      a pull request was opened or has a new commit
#   ci.sh close NUMBER        it was merged or closed
#   ci.sh release [OPTION...] main has a new commit. The options replace those of the canary
# Variables: SLIPWAY_URL, SLIPWAY_TOKEN, REGISTRY (host:port), and BASE for another base image.
set -eu

build() { # name, and the beginning of the tag
  commit=$(git rev-parse HEAD)
  tag=$REGISTRY/$1$commit
  printf %s "$SLIPWAY_TOKEN" | buildah login --username ci --password-stdin "$REGISTRY"
  buildah build --layers ${BASE:+--build-arg "BASE=$BASE"} --tag "$tag" .
  buildah push --digestfile digest "$tag"
  image=$tag@$(cat digest)
}

apply() { # environment, options
  env=$1
  shift
  slipway apply deploy --var "env=$env" --var "image=$image" --commit "$commit" --prune "$@"
}

case ${1:-} in
  preview)
    number=${2:?the number of the pull request is missing}
    build "shop/pr-$number/web:slipway-preview-" # the token of a preview can only push there
    apply "pr-$number" --preview
    ;;
  close)
    slipway preview remove "/shop/pr-${2:?the number of the pull request is missing}" --yes
    ;;
  release)
    shift
    [ $# -gt 0 ] || set -- --steps 10:2m,50:2m
    build shop/web:
    apply staging
    image=$(slipway app image /shop/staging/web)
    apply production --strategy canary "$@"
    ;;
  *)
    echo "usage: ci.sh preview NUMBER | close NUMBER | release [OPTION...]" >&2
    exit 2
    ;;
esac
