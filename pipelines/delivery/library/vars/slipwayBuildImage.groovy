import io.slipway.delivery.CommandLine

/**
 * Builds a Dockerfile with buildah, pushes the image, and returns it as NAME@sha256:DIGEST. It logs in at the registry
 * with the variable SLIPWAY_TOKEN. A pull request of a declared repository pushes below the path of its preview.
 *
 *   def image = slipwayBuildImage name: 'registry.example:31500/shop/web', buildArgs: [VERSION: '7']
 */
def call(Map given) {
    CommandLine.refuseFork('slipwayBuildImage', given, env.CHANGE_FORK, env.SLIPWAY_FORKS)
    Map options = CommandLine.inPreview(given, env.SLIPWAY_PREVIEW, env.GIT_COMMIT)
    String script = CommandLine.buildImage(options, env.GIT_COMMIT)
    return options.name + '@' + sh(label: 'build ' + options.name, script: script, returnStdout: true).trim()
}
