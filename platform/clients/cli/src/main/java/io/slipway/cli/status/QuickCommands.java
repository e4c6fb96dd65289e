package io.slipway.cli.status;

import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.ErrorMessages;
import io.slipway.client.SlipwayClient;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code status} and {@code version} without the command tree, whose creation takes longer than these commands.
 * With other arguments than {@code --json} and {@code --url} the command tree runs them.
 */
public final class QuickCommands {
    private QuickCommands() {}

    /** Returns the exit code; empty if the command tree has to run the command. */
    public static OptionalInt run(Context context, String[] args) {
        if (args.length == 0 || !(args[0].equals("status") || args[0].equals("version"))) {
            return OptionalInt.empty();
        }
        boolean json = false;
        @Nullable String url = null;
        for (int i = 1; i < args.length; i++) {
            if (args[i].equals("--json")) {
                json = true;
            } else if (args[i].equals("--url") && args[0].equals("status") && i + 1 < args.length) {
                url = args[++i];
            } else {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(args[0].equals("version") ? version(context, json) : status(context, url, json));
    }

    private static int version(Context context, boolean json) {
        Version.print(context.terminal(), json);
        return 0;
    }

    private static int status(Context context, @Nullable String given, boolean json) {
        try {
            String url = given == null ? context.defaultUrl() : given;
            StatusPage.of(new SlipwayClient(context.transport(url)), url).print(context.terminal(), json);
            return 0;
        } catch (RuntimeException e) {
            String message = ErrorMessages.of(e, () -> given == null ? context.defaultUrl() : given);
            return CommandErrors.report(context.terminal(), context.environment(), "slipway", e, message, json);
        }
    }
}
