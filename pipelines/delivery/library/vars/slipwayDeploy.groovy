import io.slipway.delivery.CommandLine

/**
 * Releases an app and waits until it is live. Otherwise the previous version is restored and the build fails.
 *
 *   slipwayDeploy file: 'app.json', vars: [stage: 'staging'], artifact: 'target/cart.jar', timeout: '5m'
 *   slipwayDeploy file: 'app.json', strategy: 'canary', steps: ['25:manual'], approve: 'Give it all requests?'
 *
 * With approve, Jenkins asks that question whenever the release waits for a person. No aborts the release.
 */
def call(Map options) {
    String result = '.slipway-release.json'
    String script = CommandLine.deploy(options) + (options.approve ? ' > ' + result : '')
    int code = sh(label: 'slipway deploy ' + options.file, script: script, returnStatus: true)
    while (code == CommandLine.HELD) {
        code = ask(options.approve, readFile(result))
    }
    if (code != 0) {
        error('slipway deploy of ' + options.file + ' failed with exit code ' + code + ': ' + CommandLine.meaning(code))
    }
}

/** The release may have gone on or been rolled back in the meantime, so only its end counts. */
int ask(String question, String result) {
    try {
        input(message: question)
    } catch (refusal) {
        sh(script: CommandLine.release('abort', result), returnStatus: true)
        throw refusal
    }
    sh(script: CommandLine.release('promote', result), returnStatus: true)
    return sh(script: CommandLine.release('wait', result, ['--until-hold']), returnStatus: true)
}
