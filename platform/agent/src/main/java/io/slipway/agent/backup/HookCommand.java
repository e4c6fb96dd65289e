package io.slipway.agent.backup;

import java.util.List;
import java.util.regex.Pattern;

/** Runs the command of a hook so that it fails if any part of a pipe fails. Pure. */
final class HookCommand {
    private static final Pattern PIPE = Pattern.compile("(?<![|])[|](?![|])");

    /** The dash of Debian 12 lacks the option. */
    private static final String WITH_PIPEFAIL = """
        if (set -o pipefail) 2>/dev/null; then exec /bin/sh -o pipefail -c "$0"; fi
        if command -v bash >/dev/null; then exec bash --posix -o pipefail -c "$0"; fi
        """;

    private static final String REFUSAL = """
        echo 'its shell cannot tell when a part of a pipe fails; write a file in each step, or add bash' >&2
        exit 2
        """;

    private HookCommand() {}

    /** Only a dump is refused if no shell can do that: a task must still get back to work, and load its data. */
    static List<String> of(VolumeUser.Hook hook, String command) {
        if (!PIPE.matcher(command).find()) {
            return List.of("/bin/sh", "-c", command);
        }
        String otherwise = hook == VolumeUser.Hook.BEFORE ? REFUSAL : "exec /bin/sh -c \"$0\"";
        return List.of("/bin/sh", "-c", WITH_PIPEFAIL + otherwise, command);
    }
}
