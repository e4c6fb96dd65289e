package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.RawInput;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Task;
import io.slipway.client.TaskCommand;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
            "  slipway app exec /shop/cart                     a shell",
            "  slipway app exec /shop/cart -- ls -l",
            "  slipway app exec /db -i -- psql <schema.sql",
            "  slipway app exec /db -- tar cz data >data.tar.gz"
        })
final class AppExec extends ApiCommand {
    private static final int PIECE_BYTES = 1 << 18;
    private static final Duration INPUT_PAUSE = Duration.ofMillis(50);
    private static final List<String> SHELL =
            List.of("/bin/sh", "-c", "command -v bash >/dev/null && exec bash; exec sh");

    @Parameters(index = "0", paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description =
                    "The program and its arguments, after --. Default: a shell, with -i, and with -t at a terminal.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--task",
            paramLabel = "TASK",
            description = "The task. The beginning of its id is enough. Default: the first that runs.")
    private @Nullable String task;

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
        Task chosen = choose(Apps.get(client(), id));
        try {
            if (tty || (command.isEmpty() && Terminal.inputIsTyped())) {
                List<Integer> size = RawInput.size();
                TaskCommand running = start(chosen, Optional.of(new TaskCommand.Terminal(size.get(0), size.get(1))));
                RawInput raw = RawInput.begin();
                try (raw) {
                    exitCode = follow(running, true);
                }
            } else {
                exitCode = follow(start(chosen, Optional.empty()), interactive || command.isEmpty());
            }
        } catch (IOException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }

    private Task choose(App app) {
        return app.tasks().stream()
                .filter(one -> one.running() && (task == null || one.id().startsWith(task)))
                .min(Comparator.comparingInt(Task::instanceIndex))
                .orElseThrow(() -> new CommandException("no task" + (task == null ? "" : " '" + task + "'") + " of "
                        + app.id() + " is running; 'slipway app tasks " + app.id() + "' lists its tasks."));
    }

    private TaskCommand start(Task in, Optional<TaskCommand.Terminal> size) {
        List<String> words = command.isEmpty() ? SHELL : command;
        return user == null ? client().exec(in, words, size) : client().execAs(user, in, words, size);
    }

    /** The output is bytes, so it does not go through the terminal's writers. */
    private int follow(TaskCommand running, boolean withInput) throws IOException {
        Thread stop = new Thread(() -> stop(running), "stop-command");
        Runtime.getRuntime().addShutdownHook(stop);
        Daemons.start("input", () -> feed(running, withInput ? context().in() : InputStream.nullInputStream()));
        return running.await((error, bytes) -> {
            PrintStream stream = error ? System.err : System.out;
            stream.write(bytes, 0, bytes.length);
            if (stream.checkError()) {
                throw new IOException("the output was closed, so the command is stopped");
            }
        });
    }

    private void feed(TaskCommand running, InputStream in) {
        byte[] buffer = new byte[PIECE_BYTES];
        try {
            for (int got = 0; got >= 0; ) {
                got = in.read(buffer);
                byte[] piece = Arrays.copyOf(buffer, Math.max(0, got));
                while (!running.offer(piece)) {
                    context().pause().pause(INPUT_PAUSE);
                }
            }
        } catch (IOException | ClientException e) {
            if (!(e instanceof ClientException gone && gone.status() == 404)) {
                terminal().note("slipway: stopping the command, because its input is incomplete: " + e.getMessage());
                stop(running);
            }
        }
    }

    private static void stop(TaskCommand running) {
        try {
            running.stop();
        } catch (ClientException e) {
            return; // its agent stops it after a minute
        }
    }
}
