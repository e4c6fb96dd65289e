import io.slipway.delivery.CommandLine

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
    String label = options.agent ?: env.JENKINS_AGENT_TEMPLATE ?: ''
    boolean hasWorkspace = env.NODE_NAME != null
    Map started = onNode(label) {
        if (options.stash) {
            unstash(options.stash)
        } else if (!hasWorkspace) {
            checkout(scm)
        }
        String title = 'slipway deploy ' + options.file
        if (!options.approve) {
            return [code: sh(label: title, script: command, returnStatus: true)]
        }
        String output = sh(label: title, script: CommandLine.printingCode(command), returnStdout: true)
        // Only for the steps after this one: parallel calls replace each other's file.
        writeFile(file: '.slipway-release.json', text: CommandLine.withoutCode(output))
        return CommandLine.result(output)
    }
    int code = started.code
    if (code == CommandLine.HELD) {
        code = askUntilEnded(started.release, options.approve.toString(), options.inputId?.toString(), label)
    }
    if (code != 0) {
        error('slipway deploy of ' + options.file + ' failed with exit code ' + code + ': ' + CommandLine.meaning(code))
    }
}

/** The release may have gone on or been rolled back in the meantime, so only its end counts. */
int askUntilEnded(String release, String question, String inputId, String label) {
    int code = CommandLine.HELD
    try {
        echo('Release ' + release + ' waits for approval. To end it by hand: ' + CommandLine.release('abort', release))
        if (env.NODE_NAME) {
            echo('The question keeps ' + env.NODE_NAME + ' busy. To free it, call slipwayDeploy outside node.')
        }
        for (int round = 1; code == CommandLine.HELD; round++) {
            // By default Jenkins derives the id from the message, which other calls may have too.
            String id = inputId == null ? 'Release-' + release + '-' + round : inputId
            input(id ? [id: id, message: question] : [message: question])
            code = onNode(label) {
                sh(script: CommandLine.release('promote', release), returnStatus: true)
                return sh(script: CommandLine.release('wait', release, ['--until-hold']), returnStatus: true)
            }
        }
    } finally {
        if (!CommandLine.hasEnded(code)) {
            abortRelease(release, label)
        }
    }
    return code
}

/** The build's own node may be what has failed, so another one is tried too. */
void abortRelease(String release, String label) {
    String command = CommandLine.release('abort', release)
    Integer code = env.NODE_NAME ? attempt(1) { sh(script: command, returnStatus: true) } : null
    if (code == null) {
        code = attempt(10) { node(label) { sh(script: command, returnStatus: true) } }
    }
    if (code != 0) {
        echo('Release ' + release + ' was not aborted. Unless it has ended, its new version still gets requests.'
                + ' To end it: ' + command)
    }
}

/** The result of the body; null if it fails or takes too long. */
def attempt(int minutes, Closure body) {
    try {
        return timeout(time: minutes, unit: 'MINUTES') { body() }
    } catch (failure) {
        echo('Cannot run the command: ' + failure)
        return null
    }
}

def onNode(String label, Closure body) {
    return env.NODE_NAME ? body() : node(label) { body() }
}
