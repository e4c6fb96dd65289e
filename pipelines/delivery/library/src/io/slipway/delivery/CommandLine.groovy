package io.slipway.delivery

/** Creates Slipway's command lines, quoted for sh, and explains their exit codes. The steps run them. */
class CommandLine implements Serializable {
    private static final long serialVersionUID = 1L

    /** The exit code of a command whose release waits for a person. */
    static final int HELD = 5

    /**
     * {@code slipway deploy}.
     *
     * @param options file; optional: vars (a map), varFile, artifact (a file) or artifactSha256, timeout,
     *     autoRollback (default: true), force, strategy, steps and checks (lists), keepOld, holdTimeout, approve,
     *     agent, stash, inputId, job, strict
     */
    static String deploy(Map options) {
        check(options, ['file', 'vars', 'varFile', 'artifact', 'artifactSha256', 'timeout', 'autoRollback', 'force',
                'strategy', 'steps', 'checks', 'keepOld', 'holdTimeout', 'approve', 'agent', 'stash', 'inputId', 'job',
                'strict'])
        if (!options.file) {
            throw new IllegalArgumentException("slipwayDeploy needs a file, such as file: 'app.json'")
        }
        List words = ['slipway', 'deploy', '-f', options.file]
        Map vars = options.vars ?: [:]
        for (name in vars.keySet()) {
            words += ['--var', name + '=' + vars[name]]
        }
        words += option('--var-file', options.varFile)
        words += option('--artifact', options.artifact)
        words += option('--artifact-sha256', options.artifactSha256)
        words += option('--timeout', options.timeout)
        if (options.autoRollback != false) {
            words += ['--auto-rollback']
        }
        if (options.force) {
            words += ['--force']
        }
        if (options.strict) {
            words += ['--strict']
        }
        words += option('--job', options.job)
        words += option('--strategy', options.strategy)
        words += option('--steps', options.steps ? list(options.steps).join(',') : null)
        for (one in list(options.checks ?: [])) {
            words += ['--check', one]
        }
        words += option('--keep-old', options.keepOld?.toString())
        words += option('--hold-timeout', options.holdTimeout)
        if (options.approve) {
            words += ['--until-hold', '--json']
        }
        return quoted(words)
    }

    /** A script that prints the command's exit code after its output: the step sh returns only one of them. */
    static String printingCode(String command) {
        return command + ' && echo 0 || echo $?'
    }

    /** What the command in such a script printed. */
    static String withoutCode(String output) {
        String text = output.trim()
        return text.substring(0, text.lastIndexOf('\n') + 1)
    }

    /** Reads what such a script printed for {@code slipway deploy}: its code, and its release if that is held. */
    static Map result(String output) {
        int code = Integer.parseInt(output.trim().tokenize('\n')[-1].trim())
        if (code != HELD) {
            return [code: code]
        }
        String key = '"release"'
        return [code: code, release: output.substring(output.lastIndexOf(key) + key.length()).tokenize('"')[1]]
    }

    /** Whether an exit code of {@code slipway release wait} proves an end. It also exits with 1 without a cluster. */
    static boolean hasEnded(int code) {
        return code == 0 || code == 3 || code == 4
    }

    /** {@code slipway release}. */
    static String release(String verb, String id, List more = []) {
        return quoted(['slipway', 'release', verb, id] + more)
    }

    /** {@code slipway app rollback}. Options: app; optional: to (a version), timeout. */
    static String rollback(Map options) {
        check(options, ['app', 'to', 'timeout'])
        if (!options.app) {
            throw new IllegalArgumentException("slipwayRollback needs an app, such as app: '/shop/cart'")
        }
        return quoted(['slipway', 'app', 'rollback', options.app] + option('--to', options.to)
                + option('--timeout', options.timeout))
    }

    /** The meaning of an exit code of both commands. */
    static String meaning(int code) {
        Map meanings = [
            1: 'it failed',
            2: 'usage error or invalid definition; nothing was changed',
            3: 'it was not live within the timeout',
            4: 'it failed, and the previous version was restored'
        ]
        return meanings[code] ?: 'the command was killed'
    }

    /** Quotes words for sh, so that each is one argument. */
    static String quoted(List words) {
        List result = []
        for (word in words) {
            String text = word.toString()
            result << (text ==~ /[A-Za-z0-9_\/.:=@%+,-]+/ ? text : "'" + text.replace("'", "'\\''") + "'")
        }
        return result.join(' ')
    }

    private static List list(value) {
        return value instanceof List ? value : [value]
    }

    private static List option(String name, value) {
        return value ? [name, value] : []
    }

    private static void check(Map options, List known) {
        List unknown = []
        for (name in options.keySet()) {
            if (!known.contains(name.toString())) {
                unknown << name
            }
        }
        if (unknown) {
            throw new IllegalArgumentException(
                    'unknown options: ' + unknown.join(', ') + '; expected ' + known.join(', '))
        }
    }
}
