package io.slipway.universe.discovery;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Prints the replication factor for data that other apps store in an app, for use in their shell commands:
 *
 * <pre>
 * Copies APP NUMBER
 * </pre>
 *
 * It prints {@code NUMBER}, or for 0 one copy per instance of the app but at most three: enough to survive the loss of
 * one. Exit codes: 0 printed, 1 the app did not start in time, 2 usage error.
 */
public final class Copies {
    private static final int MAX_COPIES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private Copies() {}

    /** The program. */
    public static void main(String[] args) {
        System.exit(run(args, System.getenv(), System.out, System.err));
    }

    static int run(String[] args, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (args.length != 2 || !args[1].matches("[0-9]{1,3}")) {
            err.println("usage: Copies APP NUMBER");
            return 2;
        }
        try {
            int target = Integer.parseInt(args[1]);
            out.println(target > 0 ? target : of(args[0], Discovery.ofTask(environment, err)));
            return 0;
        } catch (RuntimeException e) {
            err.println(e.getMessage());
            return 1;
        }
    }

    static int of(String app, Discovery discovery) {
        String id = app.startsWith("/") ? app : "/" + app;
        return discovery.await(
                id,
                "the number of instances",
                TIMEOUT,
                (state, waited) ->
                        Optional.of(Math.min(MAX_COPIES, state.target())).filter(copies -> copies > 0));
    }
}
