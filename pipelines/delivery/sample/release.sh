#!/bin/sh
# Builds, tests and publishes a commit, releases it to staging, runs a smoke test, and releases it to production. For
# freestyle jobs and manual use. The previous version is restored if a release or the smoke test in production fails.
# Variables: SLIPWAY_URL, SLIPWAY_TOKEN in clusters with logins, and ARTIFACTS: a folder that all nodes share.
# With POSTGRESQL (host:port) the service has a database, which each release migrates first.
set -eu
commit=${GIT_COMMIT:-$(git rev-parse HEAD)}

# shellcheck disable=SC2086
mvn -B -q ${MAVEN_OPTIONS:-} package

if command -v sha256sum >/dev/null; then sum=sha256sum; else sum='shasum -a 256'; fi # macOS
sha256=$($sum target/greeting.jar | cut -d ' ' -f 1)
artifact=$ARTIFACTS/greeting-$sha256.jar
mkdir -p "$ARTIFACTS"
cp target/greeting.jar "$artifact"

release() { # stage, instances
  slipway deploy -f "app${POSTGRESQL:+-postgresql}.json" ${POSTGRESQL:+--var POSTGRESQL} \
    --commit "$commit" --artifact target/greeting.jar \
    --var stage="$1" --var instances="$2" --var artifact="file:$artifact"
}

release staging 1
./smoke.sh /staging/greeting "$commit"
release production 2
if ! ./smoke.sh /production/greeting "$commit"; then
  slipway app rollback /production/greeting
  exit 1
fi
