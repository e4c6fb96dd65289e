package io.slipway.vips.nft;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Runs the programs that change the kernel's rules. */
@FunctionalInterface
public interface Programs {
    /** Those of this machine. Users other than root often lack their folders in the PATH. */
    Programs SYSTEM = Programs::onThisMachine;

    /**
     * Returns its output.
     *
     * @throws IOException with that output, if it fails
     */
    String run(String input, String... command) throws IOException;

    private static String onThisMachine(String input, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        Stream.of("/usr/sbin", "/sbin")
                .map(folder -> Path.of(folder, command[0]))
                .filter(Files::isExecutable)
                .findFirst()
                .ifPresent(program -> words.set(0, program.toString()));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        CompletableFuture<?> unused = process.onExit()
                .orTimeout(1, TimeUnit.MINUTES)
                .whenComplete((ended, late) -> process.toHandle().destroyForcibly());
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LoggerFactory.getLogger(Programs.class).debug("{} has ended early; its output says why", command[0], e);
        }
        try (InputStream out = process.getInputStream()) {
            String output = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException(
                        command[0] + ": " + output.lines().findFirst().orElse("exit code " + process.exitValue()));
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while " + command[0] + " ran");
        }
    }
}
