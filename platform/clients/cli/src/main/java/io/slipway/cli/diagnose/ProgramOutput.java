package io.slipway.cli.diagnose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Collects the output of other programs. */
final class ProgramOutput {
    private static final long ANSWER_SECONDS = 15;

    private final Bundle bundle;
    private final Consumer<String> progress;

    ProgramOutput(Bundle bundle, Consumer<String> progress) {
        this.bundle = bundle;
        this.progress = progress;
    }

    /**
     * Adds the output of a program. It is written to a file first, because a program that hangs never ends.
     *
     * @param name of the entry
     * @param description used in the list of what is missing
     */
    void add(String name, String description, List<String> command) {
        progress.accept(name);
        try {
            Path answer = Files.createTempFile("slipway-diagnose", ".txt");
            try {
                run(name, description, command, answer);
            } finally {
                Files.deleteIfExists(answer);
            }
        } catch (IOException e) {
            bundle.missing(name, description + " could not be collected: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            bundle.missing(name, "interrupted");
        }
    }

    private void run(String name, String description, List<String> command, Path answer)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(answer.toFile())
                .start();
        boolean ended = process.waitFor(ANSWER_SECONDS, TimeUnit.SECONDS);
        if (!ended) {
            process.destroyForcibly();
            bundle.missing(name, description + " took longer than " + ANSWER_SECONDS + " s");
        } else if (process.exitValue() == 0) {
            bundle.add(name, Files.readString(answer));
        } else {
            bundle.missing(
                    name, description + " failed: " + Files.readString(answer).strip());
        }
    }
}
