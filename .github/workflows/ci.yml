name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run installs Debian's packages, and its tests create namespaces, control groups and Docker engines.
    # /tmp is a volume because an engine cannot keep its layers on the container's own overlay.
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init --shm-size=1g --volume /tmp
    steps:
      - name: Install Git and a JDK
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git openjdk-17-jdk-headless
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # tests build earlier releases, and the number of commits chooses the long tests
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: |
            /root/.m2/repository
            /root/.cache/slipway
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - uses: mamba-org/setup-micromamba@v2 # .ci/run installs PySpark with it
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-logs
          path: |
            target/tests/*.log
            platform/**/failed-seeds.txt
