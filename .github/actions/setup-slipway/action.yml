name: Set up Slipway
description: Downloads a release of Slipway, verifies its signature, and puts the command on the PATH.

inputs:
  version:
    description: The version, such as 0.5.0.
    required: true
  url:
    description: The address of the folder that has the files of this version.
    required: true
  key:
    description: The publisher's public key of minisign.
    required: true

runs:
  using: composite
  steps:
    - shell: bash
      env:
        VERSION: ${{ inputs.version }}
        URL: ${{ inputs.url }}
        KEY: ${{ inputs.key }}
      run: |
        sh "$GITHUB_ACTION_PATH/../../../distribution/install.sh" \
          --version "$VERSION" --url "$URL" --key "$KEY" --prefix "$RUNNER_TEMP/slipway"
        echo "$RUNNER_TEMP/slipway/bin" >>"$GITHUB_PATH"
        "$RUNNER_TEMP/slipway/bin/slipway" version
