package io.slipway.agent.volume;

import io.slipway.agent.machine.FolderSizes;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The present usage of volumes; for one that takes long to measure, the result before. Thread-safe. */
final class VolumeUsage {
    private static final long WAIT_SECONDS = 5;

    private final FolderSizes sizes;
    private final ForeignFiles files;
    private final Map<Path, CompletableFuture<?>> measuring = new HashMap<>();
    private final Map<Path, Long> latest = new ConcurrentHashMap<>();

    VolumeUsage(Clock clock, ForeignFiles files) {
        this.files = files;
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
                .thenCompose(size -> size.complete()
                        ? CompletableFuture.completedFuture(Optional.of(size.bytes()))
                        : CompletableFuture.supplyAsync(
                                () -> asRoot(folder)
                                        .or(() -> Optional.of(size.bytes()).filter(any -> Files.isReadable(folder))),
                                work -> Daemons.start("volume-usage", work)))
                .handle((bytes, failure) ->
                        bytes == null || bytes.isEmpty() ? latest.remove(folder) : latest.put(folder, bytes.get()));
    }

    private Optional<Long> asRoot(Path folder) {
        try {
            Optional<FileTools> root = files.asRoot(false);
            if (root.isEmpty()) {
                return Optional.empty();
            }
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            root.get()
                    .read(folder, List.of("du", "-skx", folder.toString()), output)
                    .atMost(1);
            return Optional.of(
                    Long.parseLong(output.toString(StandardCharsets.UTF_8).split("\t", 2)[0]) * 1024);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
