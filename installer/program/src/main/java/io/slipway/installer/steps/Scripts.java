package io.slipway.installer.steps;

import io.slipway.installer.host.Shell;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;

/**
 * Makes scripts for a host from commands that use the functions of {@code steps.sh}.
 *
 * @param root folder to use instead of {@code /}, for tests; empty for the host itself
 * @param timeout of a script, which waits for others for at most half of it
 */
record Scripts(String root, Duration timeout) {
    /** A script that can run beside any other. */
    String plain(String commands) {
        return "R=" + ShellQuote.always(root) + "\n" + text("steps.sh") + "\n" + commands + "\n";
    }

    /** A script that reads the host once no other changes it. */
    String reading(String commands) {
        return plain("wait_for_steps " + secondsToWait() + " || exit\n" + commands);
    }

    /** A script that changes the host while no other does. Nothing runs unless all of it has arrived. */
    String changing(String commands) {
        return plain("changes() {\n" + commands + "\n}\nalone " + secondsToWait() + " changes");
    }

    private long secondsToWait() {
        return timeout.toSeconds() / 2;
    }

    /** A shell script next to this class. */
    static String text(String name) {
        return Shell.script(Scripts.class, name);
    }
}
