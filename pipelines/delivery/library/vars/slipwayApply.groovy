import io.slipway.delivery.CommandLine
import io.slipway.delivery.Releases

/**
 * Makes the cluster match a folder of files, and waits until it does. Otherwise the build fails.
 *
 *   slipwayApply folder: 'deploy', vars: [env: 'staging', image: image], prune: true
 *   boolean differs = slipwayApply folder: 'deploy', dryRun: true, savePlan: 'reviewed.plan'
 *
 * A dry run returns whether it has found differences, and fails if they do not fit. 'approve', 'agent' and 'stash' are
 * as for slipwayDeploy.
 */
def call(Map options) {
    String command = CommandLine.apply(options)
    String title = 'slipway apply ' + options.folder
    Releases releases = new Releases(this, 'slipwayApply', options)
    Map run = releases.start(title, command)
    while (run.release) {
        int end = releases.askUntilEnded(run.release)
        // The command has ended at the question. Its next run does the rest of the folder.
        run = end == 0 ? releases.start(title, command) : [code: end]
    }
    if (run.code != 0 && run.code != CommandLine.DIFFERS) {
        error('slipway apply of ' + options.folder + ' failed with exit code ' + run.code + ': '
                + CommandLine.meaning(run.code))
    }
    return run.code == CommandLine.DIFFERS
}
