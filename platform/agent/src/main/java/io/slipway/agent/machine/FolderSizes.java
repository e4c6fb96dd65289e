package io.slipway.agent.machine;

import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The disk space that folders take, by {@code du}: the JDK only knows the lengths of files, and those of Kafka are
 * sparse. Requests for the same folder share one process. Thread-safe.
 */
public final class FolderSizes {
    private static final Duration KEPT = Duration.ofMinutes(2);
    private static final long LIMIT_MINUTES = 10;

    private final Clock clock;
    private final Map<Path, CompletableFuture<Size>> sizes = new HashMap<>();

    /** @param complete false if some files could not be read, or were deleted meanwhile */
    public record Size(long bytes, boolean complete, Instant measured) {}

    public FolderSizes(Clock clock) {
        this.clock = clock;
    }

    /** The size, from at most two minutes ago. Links are not followed. Blocks while it starts a process. */
    public synchronized CompletableFuture<Size> of(Path folder) {
        Instant oldest = clock.now().minus(KEPT);
        sizes.values()
                .removeIf(size -> size.isCompletedExceptionally()
                        || (size.isDone() && size.join().measured().isBefore(oldest)));
        return sizes.computeIfAbsent(folder, this::measure).copy();
    }

    /** The present size. Blocks while it starts a process. */
    public CompletableFuture<Size> measure(Path folder) {
        return measure(folder, List.of());
    }

    /** The same without some of the files directly in the folder. That needs the {@code du} of GNU. */
    public CompletableFuture<Size> measure(Path folder, List<Path> without) {
        if (!Files.exists(folder)) {
            return CompletableFuture.completedFuture(new Size(0, true, clock.now()));
        }
        return CompletableFuture.supplyAsync(() -> du(folder, without), Blocking.THREADS);
    }

    private Size du(Path folder, List<Path> without) {
        try {
            List<String> command = new ArrayList<>(List.of("du", "-skx"));
            without.forEach(file -> command.add("--exclude=" + folder.getFileName() + "/" + file.getFileName()));
            command.add(folder.toRealPath().toString());
            Subprocess.Result du = Subprocess.of(command)
                    .timeout(Duration.ofMinutes(LIMIT_MINUTES))
                    .outputLimit(1024)
                    .run();
            String kib = du.output().split("\\s", 2)[0];
            if (!kib.matches("[0-9]+")) {
                throw new IllegalStateException("du has ended with exit code " + du.exitCode() + " and no size");
            }
            return new Size(Long.parseLong(kib) * 1024, du.ok(), clock.now());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
