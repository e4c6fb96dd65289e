package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.RawInput;
import io.slipway.client.ClientException;
import io.slipway.client.TaskCommand;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Connects a command in a task with the input and output of this process. */
public record CommandStreams(Context context) {
    private static final int PIECE_BYTES = 1 << 18;
    private static final Duration INPUT_PAUSE = Duration.ofMillis(50);

    /**
     * Runs a command to its end, and returns its exit code.
     *
     * @param start starts it, with the size of its terminal if it has one
     */
    public int run(Function<Optional<TaskCommand.Terminal>, TaskCommand> start, boolean terminal, boolean withInput) {
        try {
            if (!terminal) {
                return follow(start.apply(Optional.empty()), withInput);
            }
            List<Integer> size = RawInput.size();
            TaskCommand running = start.apply(Optional.of(new TaskCommand.Terminal(size.get(0), size.get(1))));
            RawInput raw = RawInput.begin();
            try (raw) {
                return follow(running, true);
            }
        } catch (IOException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    /** The output is bytes, so it does not go through the terminal's writers. */
    private int follow(TaskCommand running, boolean withInput) throws IOException {
        Thread stop = new Thread(() -> stop(running), "stop-command");
        Runtime.getRuntime().addShutdownHook(stop);
        Daemons.start("input", () -> feed(running, withInput ? context.in() : InputStream.nullInputStream()));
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
                    context.pause().pause(INPUT_PAUSE);
                }
            }
        } catch (IOException | ClientException e) {
            if (!(e instanceof ClientException gone && gone.status() == 404)) {
                context.terminal()
                        .note("slipway: stopping the command, because its input is incomplete: " + e.getMessage());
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
