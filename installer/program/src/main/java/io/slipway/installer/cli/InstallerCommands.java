package io.slipway.installer.cli;

import io.slipway.backups.file.BackupException;
import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.CommandLines;
import io.slipway.definitions.DeployException;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.installer.release.ReleaseException;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.state.StateException;
import io.slipway.runtime.text.TextException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The tree of {@code slipway install} and its subcommands, for picocli. */
public final class InstallerCommands {
    private static final String PROGRAM = "slipway install";

    private InstallerCommands() {}

    @Command(name = "slipway", subcommands = InstallCommand.class)
    private static final class Slipway {}

    /**
     * Runs one command.
     *
     * @param args beginning with {@code install}
     * @return the exit code: 0 done, 1 failed, 2 usage or configuration error
     */
    public static int run(InstallerContext context, String... args) {
        return commandLine(context).execute(args);
    }

    /** The whole command tree, also for the command reference. */
    public static CommandLine commandLine(InstallerContext context) {
        CommandLine line = new CommandLine(new Slipway(), CommandLines.factory(context));
        CommandLines.configure(
                line, context.terminal(), PROGRAM, (failure, command, parsed) -> failed(context, failure, parsed));
        return line;
    }

    private static int failed(InstallerContext context, Exception failure, CommandLine.ParseResult parsed) {
        String message = message(failure);
        context.listener().refused(message);
        return CommandErrors.report(
                context.terminal(),
                context.environment(),
                PROGRAM,
                failure,
                message,
                CommandErrors.wantsJson(parsed.originalArgs()));
    }

    private static String message(Exception failure) {
        if (failure instanceof HostException host) {
            return host.found() + "; " + host.remedy() + ".";
        }
        if (failure instanceof CommandException
                || failure instanceof DeployException
                || failure instanceof StateException
                || failure instanceof BackupException
                || failure instanceof TextException
                || failure instanceof RolloutException
                || failure instanceof CredentialsException
                || failure instanceof ReleaseException) {
            return String.valueOf(failure.getMessage());
        }
        return CommandErrors.internal(failure) + " Run the command again to continue.";
    }
}
