package io.slipway.cli.diagnose;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
     * Adds the output of a program.
     *
     * @param name of the entry
     * @param description used in the list of what is missing
     */
    void add(String name, String description, List<String> command) {
        progress.accept(name);
        try {
            Subprocess.Result result = Subprocess.of(command)
                    .mergeErrors()
                    .timeout(Duration.ofSeconds(ANSWER_SECONDS))
                    .run();
            if (result.ok()) {
                bundle.add(name, result.output());
            } else {
                bundle.missing(name, description + " failed: " + result.output().strip());
            }
        } catch (Subprocess.TimedOutException e) {
            bundle.missing(name, description + " took longer than " + ANSWER_SECONDS + " s");
        } catch (IOException e) {
            bundle.missing(name, description + " could not be collected: " + e);
        }
    }
}
