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
  # Changes count from the last commit that passed, so a file that failed the lint is checked again.
  since:
    runs-on: ubuntu-24.04
    permissions:
      actions: read
    outputs:
      commit: ${{ github.event.pull_request.base.sha || steps.passed.outputs.commit }}
    steps:
      - id: passed
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          commit=$(gh run list --repo "$GITHUB_REPOSITORY" --workflow ci.yml --branch main --event push \
            --status success --limit 1 --json headSha --jq '.[].headSha')
          echo "commit=$commit" >>"$GITHUB_OUTPUT"

  test:
    needs: since
    uses: ./.github/workflows/debian.yml
    with:
      name: ci
      command: .ci/run
      minutes: 90
      since: ${{ needs.since.outputs.commit }}

  # README's test command and the demo's test, with only a JDK and without root.
  laptop:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, ubuntu-24.04-arm, ubuntu-24.04]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: env -u CI ./slipway test # tests that need root are skipped here
      - run: env -u CI ./slipway test --test PipelineSystemTest
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.os }}
          path: target/tests/*.log
