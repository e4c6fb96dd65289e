package io.slipway.delivery

/** Runs the commands of one call of a step, and asks a person when their release waits for one. */
class Releases implements Serializable {
    private static final long serialVersionUID = 1L

    private final def steps
    private final Map options
    private final String step

    /**
     * @param steps the script of the step
     * @param options of the call; it reads agent, stash, approve, askOnce, inputId, credentials and forks
     */
    Releases(steps, String step, Map options) {
        this.steps = steps
        this.step = step
        this.options = options
    }

    /** Runs a command where the files are. Returns its code, and the release if that waits for this call's question. */
    Map start(String title, String command) {
        CommandLine.refuseFork(step, options, steps.env.CHANGE_FORK, steps.env.SLIPWAY_FORKS)
        boolean hasWorkspace = steps.env.NODE_NAME != null
        return onNode {
            if (options.stash) {
                steps.unstash(options.stash)
            } else if (!hasWorkspace) {
                steps.checkout(steps.scm)
            }
            if (!options.approve) {
                return [code: steps.sh(label: title, script: command, returnStatus: true)]
            }
            String output = steps.sh(label: title, script: CommandLine.printingCode(command), returnStdout: true)
            // Only for the steps after this one: parallel calls replace each other's file.
            steps.writeFile(file: '.slipway-release.json', text: CommandLine.withoutCode(output))
            return CommandLine.result(output)
        }
    }

    /** The release may have gone on or been rolled back in the meantime, so only its end counts. */
    int askUntilEnded(String release) {
        String question = options.approve.toString()
        int code = CommandLine.HELD
        try {
            steps.echo('Release ' + release + ' waits for approval. To end it by hand: '
                    + CommandLine.release('abort', release))
            if (steps.env.NODE_NAME) {
                steps.echo('The question keeps ' + steps.env.NODE_NAME + ' busy. To free it, call ' + step
                        + ' outside node.')
            }
            for (int round = 1; code == CommandLine.HELD; round++) {
                // By default Jenkins derives the id from the message, which other calls may have too.
                String id = options.inputId == null ? 'Release-' + release + '-' + round : options.inputId.toString()
                steps.input(id ? [id: id, message: question] : [message: question])
                code = onNode {
                    status(CommandLine.release('promote', release, options.askOnce ? ['--full'] : []))
                    return status(CommandLine.release('wait', release, ['--until-hold']))
                }
            }
        } finally {
            if (!CommandLine.hasEnded(code)) {
                abort(release)
            }
        }
        return code
    }

    /** The build's own node may be what has failed, so another one is tried too. */
    void abort(String release) {
        String command = CommandLine.release('abort', release)
        Integer code = steps.env.NODE_NAME ? attempt(1) { loggedIn { status(command) } } : null
        if (code == null) {
            code = attempt(10) { steps.node(label()) { loggedIn { status(command) } } }
        }
        if (code != 0) {
            steps.echo('Release ' + release + ' was not aborted. Unless it has ended, its new version still gets'
                    + ' requests. To end it: ' + command)
        }
    }

    /** The result of the body; null if it fails or takes too long. */
    def attempt(int minutes, Closure body) {
        try {
            return steps.timeout(time: minutes, unit: 'MINUTES') { body() }
        } catch (failure) {
            steps.echo('Cannot run the command: ' + failure)
            return null
        }
    }

    int status(String command) {
        return steps.sh(script: command, returnStatus: true)
    }

    def onNode(Closure body) {
        return steps.env.NODE_NAME ? loggedIn(body) : steps.node(label()) { loggedIn(body) }
    }

    /** A token from before a question may have expired, so each command gets a new one. */
    def loggedIn(Closure body) {
        if (!options.credentials) {
            return body()
        }
        return steps.withCredentials([steps.string(credentialsId: options.credentials, variable: 'SLIPWAY_TOKEN')]) { body() }
    }

    String label() {
        return options.agent ?: steps.env.JENKINS_AGENT_TEMPLATE ?: ''
    }
}
