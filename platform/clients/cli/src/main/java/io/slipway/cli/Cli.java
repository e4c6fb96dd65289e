package io.slipway.cli;

import io.slipway.cli.connection.Context;
import io.slipway.cli.status.QuickCommands;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** The command line {@code slipway}. Exit codes: 0 done, 1 failed, 2 usage error. */
public final class Cli {
    private Cli() {}

    /**
     * Runs one command and returns the exit code.
     *
     * @param more more subcommands (objects annotated for picocli); only called if one of them may be meant
     */
    public static int run(String[] args, Supplier<List<Object>> more) {
        return run(Context.ofProcess(), args, more);
    }

    /** The same with another context. */
    public static int run(Context context, String[] args, Supplier<List<Object>> more) {
        if (args.length == 0
                || (args.length == 1 && List.of("--help", "-h", "help").contains(args[0]))) {
            return TopLevelHelp.print(context.terminal(), args.length == 0);
        }
        if (List.of(args).equals(List.of("help", "all"))) {
            return CommandTree.run(context, new String[] {"--help"}, more);
        }
        OptionalInt quick = QuickCommands.run(context, args);
        return quick.isPresent() ? quick.getAsInt() : CommandTree.run(context, args, more);
    }
}
