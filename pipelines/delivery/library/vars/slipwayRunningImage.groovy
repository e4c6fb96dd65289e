import io.slipway.delivery.CommandLine

/**
 * Returns the image that all instances of an app run, with its digest. The build fails during a release of the app, and
 * if its instances differ or are not healthy.
 *
 *   def image = slipwayRunningImage app: '/shop/staging/web'
 */
def call(Map options) {
    return sh(label: 'image of ' + options.app, script: CommandLine.runningImage(options), returnStdout: true).trim()
}
