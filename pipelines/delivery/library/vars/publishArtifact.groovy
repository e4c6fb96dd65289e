import io.slipway.delivery.CommandLine

/**
 * Publishes a file for the cluster's nodes. Its path contains its checksum, so published files never change.
 * Returns its url and sha256.
 *
 *   def jar = publishArtifact file: 'target/cart.jar', to: 'https://repository.example/raw/cart'
 *
 * 'to' is the URL of a folder that supports PUT (Nexus, Artifactory, WebDAV; credentials from ~/.netrc), or a file: URL
 * of a folder that all nodes share.
 */
def call(Map options) {
    String file = options.file
    String to = options.to
    // macOS may have only the second.
    String hash = CommandLine.quoted(['sha256sum', file]) + ' || ' + CommandLine.quoted(['shasum', '-a', '256', file])
    String sum = sh(label: 'sha256 of ' + file, script: hash, returnStdout: true)
    String sha256 = sum.trim().tokenize(' ')[0]
    String folder = to + '/' + sha256.substring(0, 12)
    String url = folder + '/' + file.tokenize('/')[-1]
    if (to.startsWith('file:')) {
        String path = folder.replaceFirst('^file:(//)?', '')
        sh(label: 'publish ' + url,
                script: CommandLine.quoted(['mkdir', '-p', path]) + ' && ' + CommandLine.quoted(['cp', file, path]))
    } else {
        sh(label: 'publish ' + url,
                script: CommandLine.quoted(['curl', '-fsS', '--netrc-optional', '--upload-file', file, url]))
    }
    return [url: url, sha256: sha256]
}
