name: Tests on Debian

on:
  workflow_call:
    inputs:
      name: {type: string, required: true}
      command: {type: string, required: true}
      minutes: {type: number, required: true}
      since: {type: string, default: ""}

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    # .ci/install installs Debian's packages, and the tests create namespaces, control groups and Docker engines.
    # /tmp is a volume because an engine cannot keep its layers on the container's own overlay.
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init --shm-size=1g --volume /tmp
    steps:
      - name: Install Git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # tests build earlier releases, and the lint checks what has changed
          persist-credentials: false
      - uses: actions/cache@v5
        with:
          path: |
            /root/.m2/repository
            /root/.cache/slipway
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - uses: mamba-org/setup-micromamba@v3 # .ci/install installs PySpark with it
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: ${{ inputs.command }}
        env:
          CI_SINCE: ${{ inputs.since }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: times-${{ inputs.name }}
          path: target/tests/times.txt
          if-no-files-found: ignore
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ inputs.name }}
          path: |
            target/tests/*.log
            platform/**/failed-seeds.txt
