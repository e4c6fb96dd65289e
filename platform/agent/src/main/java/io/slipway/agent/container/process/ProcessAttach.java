package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Connects to the terminal of a task: its input is a named pipe, and its output is what the supervisor appends to
 * {@code stdout}. Blocks.
 *
 * @param script the task's first process, which holds the terminal
 * @param ended whether the task has ended and all its output is in the sandbox
 */
record ProcessAttach(ContainerSpec spec, long script, BooleanSupplier ended) {
    private static final int CHECK_MS = 20;

    void run(Exec.Input input, Exec.Output output) throws IOException, InterruptedException {
        Path stdout = spec.sandbox().resolve("stdout");
        long position = size(stdout);
        // For reading too: otherwise the call would block for ever if the task has just ended.
        try (FileChannel keys = FileChannel.open(
                new SupervisorFiles(spec.records()).keys(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            Thread feeding = Exec.copying(() ->
                    input.passTo(Channels.newOutputStream(keys)::write, size -> PseudoTerminal.resize(script, size)));
            try {
                boolean last;
                do {
                    last = ended.getAsBoolean();
                    position = copy(stdout, position, output);
                    Pause.sleep(Duration.ofMillis(CHECK_MS));
                } while (!last);
            } finally {
                feeding.interrupt();
            }
        }
    }

    /** Copies what is new, and returns the next position. A shorter file has been rotated. */
    private static long copy(Path file, long position, Exec.Output output) throws IOException, InterruptedException {
        long size = size(file);
        if (size == position || size == 0) {
            return size;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            output.copyFrom(Channels.newInputStream(channel.position(size < position ? 0 : position)), false);
            return channel.position();
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** The task can replace the file, and must not make the agent read another one. */
    private static long size(Path file) throws IOException {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isRegularFile() ? found.size() : 0;
        } catch (NoSuchFileException e) {
            return 0;
        }
    }
}
