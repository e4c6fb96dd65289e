import io.slipway.delivery.CommandLine

/**
 * Builds a Dockerfile with buildah, pushes the image, and returns it as NAME@sha256:DIGEST. It logs in at the registry
 * with the variable SLIPWAY_TOKEN.
 *
 *   def image = slipwayBuildImage name: 'registry.example:31500/shop/web', buildArgs: [VERSION: '7']
 */
def call(Map options) {
    String script = CommandLine.buildImage(options, env.GIT_COMMIT)
    return options.name + '@' + sh(label: 'build ' + options.name, script: script, returnStdout: true).trim()
}
