package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Task;
import io.slipway.client.TaskCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command in a task. */
@Command(
        name = "exec",
        description = {
            "Runs a command or a shell in a running task, with the task's user, variables, files and limits.",
            "It ends with the exit code of the command."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} exec /shop/cart                     a shell",
            "  slipway ${PARENT-COMMAND-NAME} exec /shop/cart -- ls -l",
            "  slipway ${PARENT-COMMAND-NAME} exec /db -i -- psql <schema.sql",
            "  slipway ${PARENT-COMMAND-NAME} exec /db -- tar cz data >data.tar.gz"
        })
public final class AppExec extends ApiCommand {
    private static final List<String> SHELL =
            List.of("/bin/sh", "-c", "command -v bash >/dev/null && exec bash; exec sh");

    @Parameters(index = "0", paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description =
                    "The program and its arguments, after --. Default: a shell, with -i, and with -t at a terminal.")
    private List<String> command = new ArrayList<>();

    @Mixin
    private TaskChoice choice = new TaskChoice();

    @Option(
            names = {"-i", "--interactive"},
            description = "Pass standard input to the command.")
    private boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "Give the command a terminal; implies -i.")
    private boolean tty;

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "Run it as this user; for operators. Default: the task's user.")
    private @Nullable String user;

    private int exitCode;

    AppExec(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (json()) {
            throw CommandException.usage("--json has no effect here: the output is that of the command.");
        }
        if (tty && !Terminal.inputIsTyped()) {
            throw CommandException.usage("-t needs a terminal, and standard input is none; use -i.");
        }
        Task chosen = choice.running(Workload.get(client(), noun(), id));
        boolean terminal = tty || (command.isEmpty() && Terminal.inputIsTyped());
        exitCode = new CommandStreams(context())
                .run(size -> start(chosen, size), terminal, interactive || command.isEmpty());
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }

    private TaskCommand start(Task in, Optional<TaskCommand.Terminal> size) {
        List<String> words = command.isEmpty() ? SHELL : command;
        return user == null ? client().exec(in, words, size) : client().execAs(user, in, words, size);
    }
}
