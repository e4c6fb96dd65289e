import io.slipway.delivery.CommandLine
import io.slipway.delivery.Releases

// Jenkins has one instance of this script for all branches of a build, and they may share a workspace. So the state of
// a call is only in local variables.

/**
 * Releases an app and waits until it is live. Otherwise the previous version is restored and the build fails.
 *
 *   slipwayDeploy file: 'app.json', vars: [stage: 'staging'], artifact: 'target/cart.jar', timeout: '5m'
 *   slipwayDeploy file: 'app.json', strategy: 'canary', steps: ['25:manual'], approve: 'Give it all requests?'
 *
 * With approve, Jenkins asks that question whenever the release waits for a person. No aborts the release.
 *
 * Outside a node block it takes a node with the label in 'agent' only while a command runs, so a question holds none.
 * Its files then come from the stash in 'stash', or else from the build's repository.
 */
def call(Map options) {
    String command = CommandLine.deploy(options)
    Releases releases = new Releases(this, 'slipwayDeploy', options)
    Map started = releases.start('slipway deploy ' + options.file, command)
    int code = started.release ? releases.askUntilEnded(started.release) : started.code
    if (code != 0) {
        error('slipway deploy of ' + options.file + ' failed with exit code ' + code + ': ' + CommandLine.meaning(code))
    }
}
