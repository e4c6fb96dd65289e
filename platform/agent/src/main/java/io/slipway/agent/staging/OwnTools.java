package io.slipway.agent.staging;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs programs as children of the agent. */
final class OwnTools implements FileTools {
    @Override
    public Exit read(Path folder, List<String> command, OutputStream output) throws IOException {
        try (Program program = new Program(command)) {
            program.process.getInputStream().transferTo(output);
            return program.await();
        }
    }

    @Override
    public Exit write(Path folder, List<String> command, Source input) throws IOException {
        try (Program program = new Program(command)) {
            for (byte[] piece = input.next(); piece.length > 0; piece = input.next()) {
                if (!program.takes(piece)) {
                    return new Exit(1, program.errors.join());
                }
            }
            return program.await();
        }
    }

    /** A process, and the beginning of its error output. */
    private static final class Program implements AutoCloseable {
        private final Process process;
        private final CompletableFuture<String> errors = new CompletableFuture<>();

        Program(List<String> command) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().remove("TAR_OPTIONS");
            process = builder.start();
            Daemons.start("tool-errors", this::readErrors);
        }

        private void readErrors() {
            try (InputStream stream = process.getErrorStream()) {
                errors.complete(new String(stream.readNBytes(MESSAGE_BYTES), StandardCharsets.UTF_8));
                stream.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                errors.complete(e.toString());
            }
        }

        boolean takes(byte[] bytes) {
            try {
                process.getOutputStream().write(bytes);
                process.getOutputStream().flush();
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        Exit await() throws IOException {
            process.getOutputStream().close();
            try {
                return new Exit(process.waitFor(), errors.join());
            } catch (InterruptedException e) {
                throw new InterruptedIOException("it was cancelled");
            }
        }

        @Override
        public void close() {
            List<ProcessHandle> below = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            below.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
