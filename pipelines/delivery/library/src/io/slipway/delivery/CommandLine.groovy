package io.slipway.delivery

/** Creates Slipway's command lines, quoted for sh, and explains their exit codes. The steps run them. */
class CommandLine implements Serializable {
    private static final long serialVersionUID = 1L

    /** The exit code of a command whose release waits for a person. */
    static final int HELD = 5

    /** The exit code of a dry run that has found differences. */
    static final int DIFFERS = 6

    private static final String NO_TLS = 'If buildah does not trust the registry, give that the option' +
            ' security.own-certificate. For one without TLS, add tlsVerify: false to this step.'

    private static final String OLD_BUILDAH = 'This Dockerfile has --link or a here-document. Buildah 1.39 and earlier' +
            ' lack --link, which you can leave out, and 1.28 of Debian 12 also lacks here-documents.'

    /**
     * {@code slipway deploy}.
     *
     * @param options file; optional: vars (a map), varFile, artifact (a file) or artifactSha256, timeout,
     *     autoRollback (default: where that cannot harm data), force, strategy, steps and checks (lists), keepOld, holdTimeout, approve,
     *     agent, stash, inputId, job, strict
     */
    static String deploy(Map options) {
        check(options, ['file', 'vars', 'varFile', 'artifact', 'artifactSha256', 'timeout', 'autoRollback', 'force',
                'strategy', 'steps', 'checks', 'keepOld', 'holdTimeout', 'approve', 'agent', 'stash', 'inputId', 'job',
                'strict', 'askOnce', 'credentials', 'forks'])
        require(options.file, "slipwayDeploy needs a file, such as file: 'app.json'")
        List words = ['slipway', 'deploy', '-f', options.file] + pairs('--var', options.vars)
        words += option('--var-file', options.varFile)
        words += option('--artifact', options.artifact)
        words += option('--artifact-sha256', options.artifactSha256)
        words += option('--timeout', options.timeout)
        words += flag('--auto-rollback', options.autoRollback)
        words += flag('--no-auto-rollback', options.autoRollback == false)
        words += flag('--force', options.force) + flag('--strict', options.strict)
        words += option('--job', options.job)
        return quoted(words + staging(options))
    }

    /** {@code slipway apply}. */
    static String apply(Map options) {
        check(options, ['folder', 'vars', 'varFile', 'prune', 'preview', 'dryRun', 'savePlan', 'plan', 'timeout',
                'force', 'strategy', 'steps', 'checks', 'keepOld', 'holdTimeout', 'approve', 'agent', 'stash',
                'inputId', 'askOnce', 'credentials', 'forks'])
        require(options.folder, "slipwayApply needs a folder, such as folder: 'deploy'")
        require(!(options.plan && options.approve), 'slipwayApply takes plan or approve, not both: after the first'
                + ' approved release the plan is out of date. Ask with the step input before it applies the plan')
        List words = ['slipway', 'apply', options.folder] + pairs('--var', options.vars)
        words += option('--var-file', options.varFile)
        words += flag('--prune', options.prune) + flag('--preview', options.preview) + flag('--dry-run', options.dryRun)
        words += option('--save-plan', options.savePlan) + option('--plan', options.plan)
        words += option('--timeout', options.timeout) + flag('--force', options.force)
        return quoted(words + staging(options))
    }

    /**
     * A script that builds and pushes an image, and prints only its digest. The login is in a file of its own, and the
     * image is pushed by its id, because builds on one agent share the names of images.
     *
     * @param options name; optional: tag, context, dockerfile, buildArgs (a map), tlsVerify (default: true)
     * @param commit the default for the tag
     */
    static String buildImage(Map options, String commit) {
        check(options, ['name', 'tag', 'context', 'dockerfile', 'buildArgs', 'tlsVerify', 'forks'])
        String name = options.name
        require(name && name ==~ '(localhost|[^/]*[.:][^/]*)/[^:@]+', 'slipwayBuildImage: the name is ' + name
                + ", expected one with its registry and without a tag, such as name: '10.0.0.12:31500/shop/web'")
        require(options.tag ?: commit, "slipwayBuildImage needs a tag, such as tag: '1.4', or the variable GIT_COMMIT")
        List tls = flag('--tls-verify=false', options.tlsVerify == false)
        List login = ['buildah', 'login'] + tls + ['--username', 'ci', '--password-stdin', name.tokenize('/')[0]]
        List build = ['buildah', 'build'] + tls + ['--layers'] + option('--file', options.dockerfile)
        String file = options.dockerfile ?: (options.context ?: '.') + '/Dockerfile'
        return [
            'set +x', // Jenkins would print the token
            ': "${SLIPWAY_TOKEN:?is the login for the registry; set it to the token of a CI account}"',
            'work=$(mktemp -d)',
            'trap \'rm -rf "$work"\' EXIT',
            'trap \'exit 143\' TERM',
            'export REGISTRY_AUTH_FILE="$work/auth.json"',
            'printf %s "$SLIPWAY_TOKEN" | ' + quoted(login) + ' >&2 || { ' + say(NO_TLS) + '; exit 1; }',
            quoted(build + pairs('--build-arg', options.buildArgs)) + ' --iidfile "$work/id" '
                    + quoted([options.context ?: '.']) + ' >&2 || {',
            quoted(['grep', '-qsE', '^ *(RUN|COPY|ADD) (.* )?(--link|<<)', file]) + ' && ' + say(OLD_BUILDAH),
            'exit 1; }',
            quoted(['buildah', 'push'] + tls) + ' --digestfile "$work/digest" "$(cat "$work/id")" '
                    + quoted(['docker://' + name + ':' + (options.tag ?: commit)]) + ' >&2',
            'cat "$work/digest"'
        ].join('\n')
    }

    private static String say(String text) {
        return quoted(['echo', text]) + ' >&2'
    }

    /**
     * The options with which a pull request builds an image. Its token can only push below the path of its preview, and
     * the registry keeps such a tag only while it is new or in use.
     */
    static Map inPreview(Map options, String preview, String commit) {
        List parts = (options.name ?: '').toString().tokenize('/')
        if (!preview || parts.size() < 2) {
            return options
        }
        String name = options.name.toString().startsWith(parts[0] + preview + '/') ? options.name
                : parts[0] + preview + '/' + parts[-1]
        return options + [name: name, tag: 'slipway-preview-' + (options.tag ?: commit)]
    }

    /** Whoever can fork a repository can open a pull request, so nothing of it runs unless somebody has said so. */
    static void refuseFork(String step, Map options, fork, allowed) {
        require(!fork || options.forks == true || allowed == 'true', step + ' refuses a pull request from the fork '
                + fork + ". Declare the repository with 'forks: true', which gives it only the rights of a preview")
    }

    /** {@code slipway app image}. */
    static String runningImage(Map options) {
        check(options, ['app'])
        require(options.app, "slipwayRunningImage needs an app, such as app: '/shop/staging/web'")
        return quoted(['slipway', 'app', 'image', options.app])
    }

    /** {@code slipway preview remove}. */
    static String removePreview(Map options) {
        check(options, ['path', 'timeout'])
        require(options.path, "slipwayRemovePreview needs a path, such as path: '/shop/pr-7'")
        return quoted(['slipway', 'preview', 'remove', options.path, '--yes'] + option('--timeout', options.timeout))
    }

    private static List staging(Map options) {
        List words = option('--strategy', options.strategy)
        words += option('--steps', options.steps ? list(options.steps).join(',') : null)
        for (one in list(options.checks ?: [])) {
            words += ['--check', one]
        }
        words += option('--keep-old', options.keepOld?.toString())
        words += option('--hold-timeout', options.holdTimeout)
        if (options.approve) {
            words += ['--until-hold', '--json']
        }
        return words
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

    /** Reads what such a script printed: its code, and the release that it has started if that is held. */
    static Map result(String output) {
        int code = Integer.parseInt(output.trim().tokenize('\n')[-1].trim())
        String key = '"release"'
        if (code != HELD || !output.contains(key)) {
            return [code: code]
        }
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
        require(options.app, "slipwayRollback needs an app, such as app: '/shop/cart'")
        return quoted(['slipway', 'app', 'rollback', options.app] + option('--to', options.to)
                + option('--timeout', options.timeout))
    }

    /** The meaning of an exit code of deploy, apply and rollback. */
    static String meaning(int code) {
        Map meanings = [
            1: 'it failed',
            2: 'usage error or invalid definition; nothing was changed',
            3: 'it was not live within the timeout',
            4: 'it failed, and the previous version was restored',
            5: 'an earlier release waits for a person; promote or abort it',
            7: 'the changes do not fit into the cluster or the quota',
            8: 'the reviewed plan is out of date; nothing was changed'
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

    private static List flag(String name, value) {
        return value ? [name] : []
    }

    private static List pairs(String option, Map values) {
        List words = []
        for (name in (values ?: [:]).keySet()) {
            words += [option, name + '=' + values[name]]
        }
        return words
    }

    private static void require(condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message)
        }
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
