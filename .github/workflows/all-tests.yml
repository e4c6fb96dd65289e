name: All tests

# A release needs one complete run at its commit.
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        part: [unit, simulation, system, services, jenkins, installer]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.part }}
      command: .ci/install && ./slipway test --long --only ${{ matrix.part }}
      minutes: 350

  lint:
    uses: ./.github/workflows/debian.yml
    with:
      name: lint
      command: .ci/install && .ci/lint --all
      minutes: 60

  coverage:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: env -u CI ./slipway test --only unit,simulation --coverage
      - uses: actions/upload-artifact@v7
        with:
          name: coverage
          path: target/coverage/html

  pins:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/check-pins
