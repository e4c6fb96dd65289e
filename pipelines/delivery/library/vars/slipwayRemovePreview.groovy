import io.slipway.delivery.CommandLine

/**
 * Deletes a preview with its data, and waits until it is gone. It does nothing if the path has no preview.
 *
 *   slipwayRemovePreview path: '/shop/pr-7'
 */
def call(Map options) {
    sh(label: 'remove the preview ' + options.path, script: CommandLine.removePreview(options))
}
