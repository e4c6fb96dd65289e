package io.slipway.artifacts.maven;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.loop.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Builds the programs that the first build of a checkout has left out. The distribution's own launcher does that; it
 * keeps other builds out, and uses the sources that the distribution was built from. Thread-safe.
 */
final class LaterBuild {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final String PROGRESS = "  module ";

    private final Path launcher;
    private final Path mark;
    private @Nullable Run latest;

    /** @param repository that of the distribution */
    LaterBuild(Path repository) {
        launcher = repository.resolveSibling("bin/slipway");
        mark = repository.resolveSibling("unbuilt/sum");
    }

    /** Whether the repository still lacks programs. That of a release never does. */
    boolean due() {
        return Files.exists(mark);
    }

    /**
     * Starts the build or joins it. If the fetch is cancelled, the build goes on for the next one.
     *
     * @throws ArtifactException UNRESOLVED with the errors of the build, CANCELLED
     */
    void await(Coordinate wanted, TransferMeter meter, Cancellation cancellation) {
        Run run = start();
        while (!run.ended) {
            meter.doing("the rest of Slipway (building" + run.progress + ")");
            cancellation.pause(LOOK);
        }
        meter.doing("");
        if (due()) {
            throw new ArtifactException(
                    Code.UNRESOLVED,
                    wanted + " is built on first use, and that has failed: " + String.join(" ", run.errors));
        }
    }

    private synchronized Run start() {
        Run known = latest;
        if (known != null && !known.ended) {
            return known;
        }
        try {
            Process process = new ProcessBuilder("sh", launcher.toString(), "build")
                    .redirectErrorStream(true)
                    .start();
            Run run = new Run();
            Daemons.named("later-build").newThread(() -> run.follow(process)).start();
            latest = run;
            return run;
        } catch (IOException e) {
            throw ArtifactException.local("run", launcher, e);
        }
    }

    /** What the launcher has printed so far. */
    private static final class Run {
        private final List<String> errors = new CopyOnWriteArrayList<>();
        private volatile String progress = "";
        private volatile boolean ended;

        void follow(Process process) {
            try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
                output.lines().forEach(this::note);
            } catch (IOException e) {
                errors.add(e.toString());
            } finally {
                ended = true;
            }
        }

        private void note(String line) {
            if (line.startsWith(PROGRESS)) {
                progress = ", " + line.strip();
            } else if (!line.matches("Building .*|Waiting .*|slipway: the build failed:")) {
                errors.add(line.replace("[ERROR]", "").strip());
            }
        }
    }
}
