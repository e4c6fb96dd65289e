package io.slipway.universe.discovery.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;

/** What a node does for a user of its console. Several calls can run at once. */
@FunctionalInterface
public interface ConsoleCommand {
    /**
     * Runs it, and returns its exit code.
     *
     * @param out a command that waits must flush it now and then: that fails when the user has gone
     * @throws RuntimeException its message is shown, and the exit code is 1
     */
    int run(List<String> arguments, InputStream in, OutputStream out, PrintStream err) throws IOException;
}
