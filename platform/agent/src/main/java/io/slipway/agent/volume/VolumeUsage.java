package io.slipway.agent.volume;

import io.slipway.agent.machine.FolderSizes;
import io.slipway.runtime.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The present usage of volumes; for one that takes long to measure, the result before. Thread-safe. */
final class VolumeUsage {
    private static final long WAIT_SECONDS = 5;

    private final FolderSizes sizes;
    private final Map<Path, CompletableFuture<?>> measuring = new HashMap<>();
    private final Map<Path, Long> latest = new ConcurrentHashMap<>();

    VolumeUsage(Clock clock) {
        this.sizes = new FolderSizes(clock);
    }

    /** Blocks for some seconds. Folders without a result are left out. */
    Map<Path, Long> of(Collection<Path> folders) {
        CompletableFuture.allOf(start(folders))
                .completeOnTimeout(null, WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
        return Map.copyOf(latest);
    }

    private synchronized CompletableFuture<?>[] start(Collection<Path> folders) {
        measuring.values().removeIf(CompletableFuture::isDone);
        latest.keySet().removeIf(Files::notExists);
        return folders.stream()
                .map(folder -> measuring.computeIfAbsent(folder, this::measure))
                .toArray(CompletableFuture<?>[]::new);
    }

    private CompletableFuture<?> measure(Path folder) {
        return sizes.measure(folder)
                .handle((size, failure) -> size == null || !Files.isReadable(folder)
                        ? latest.remove(folder)
                        : latest.put(folder, size.bytes()));
    }
}
