name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # docs/develop/release.md says how to make the key, and what has to pass before a tag.
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: The tag names the version of the sources
        run: grep -F "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq minisign
      - run: ./slipway dist --packages --jre --output target/release
      # A step of its own, so that the key is not in the environment of the build and its plugins.
      - name: Sign
        env:
          SECRET_KEY: ${{ secrets.MINISIGN_SECRET_KEY }}
          PASSWORD: ${{ secrets.MINISIGN_PASSWORD }}
        run: |
          trap 'rm -f "$RUNNER_TEMP/key"' EXIT
          (umask 077; echo "$SECRET_KEY" >"$RUNNER_TEMP/key")
          echo "$PASSWORD" | minisign -S -s "$RUNNER_TEMP/key" -m target/release/SHA256SUMS -t "slipway ${GITHUB_REF_NAME#v}"
      - name: Install it as users will
        uses: ./.github/actions/setup-slipway
        with:
          version: ${{ github.ref_name }}
          url: file://${{ github.workspace }}/target/release
          key: ${{ vars.MINISIGN_PUBLIC_KEY }}
      - name: Upload it as a draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { n++; next } n == 1' CHANGELOG.md >"$RUNNER_TEMP/notes.md"
          gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag --notes-file "$RUNNER_TEMP/notes.md"
