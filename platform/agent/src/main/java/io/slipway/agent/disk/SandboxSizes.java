package io.slipway.agent.disk;

import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.machine.FolderSizes;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Measures what a task itself has written to its sandbox: neither what was fetched for it, nor its output, which the
 * agent rotates. Blocks while it starts a process.
 *
 * @param logBytes the size at which output is rotated
 * @param logFiles how many rotated files of each stream are kept
 */
public record SandboxSizes(FolderSizes sizes, Checkpoints checkpoints, long logBytes, int logFiles) {
    /** The first call takes the content as fetched, and notes that for later agent processes too. */
    CompletableFuture<Long> written(TaskRecord record) {
        List<Path> logs = new ArrayList<>();
        for (String stream : List.of("stdout", "stderr")) {
            for (int number = 0; number <= logFiles; number++) {
                logs.add(FileTree.rotated(record.sandbox().resolve(stream), number));
            }
        }
        return sizes.measure(record.sandbox(), logs).thenApply(size -> {
            // Rotation lags behind, but it does not let the files grow without end.
            long output = logs.stream().mapToLong(log -> log.toFile().length()).sum();
            return Math.max(0, size.bytes() - fetched(record, size.bytes()))
                    + Math.max(0, output - Math.max(2L * logs.size() * logBytes, 1L << 30));
        });
    }

    private long fetched(TaskRecord record, long present) {
        if (record.task().command().uris().isEmpty()) {
            return 0;
        }
        Path note = checkpoints.folder(record.containerId()).resolve("fetched-bytes");
        try {
            if (!Files.exists(note)) {
                WholeFile.replace(note, Long.toString(present));
            }
            return Long.parseLong(Files.readString(note));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
