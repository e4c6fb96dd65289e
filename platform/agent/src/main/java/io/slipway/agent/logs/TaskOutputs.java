package io.slipway.agent.logs;

import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The output in all sandboxes of an agent, also of ended tasks. Its indexes are in {@code output/CONTAINER} of the work
 * folder, where tasks cannot change them. Thread-safe.
 */
public final class TaskOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(TaskOutputs.class);
    private static final String ORIGIN = "task.json";
    private static final String DELETED = "deleted.json";
    private static final int DELETED_MAX = 1000;

    private final Sandboxes sandboxes;
    private final int rotatedFiles;
    private final Clock clock;
    private final Map<Path, TaskOutput> byContainer = new ConcurrentHashMap<>();
    private final Map<String, Instant> deleted = new ConcurrentHashMap<>();
    private final List<Consumer<TaskOutput>> listeners = new CopyOnWriteArrayList<>();
    private boolean listed;

    /** @param sandbox relative to the work folder; it may only have the beginning of a long id */
    record Origin(String task, String sandbox) {}

    /** @param until by app, pod or job: the time of the last line whose sandbox has been deleted */
    record Deleted(Map<String, Instant> until) {}

    /** @param rotatedFiles how many of each stream are kept */
    public TaskOutputs(Sandboxes sandboxes, int rotatedFiles, Clock clock) {
        this.sandboxes = sandboxes;
        this.rotatedFiles = rotatedFiles;
        this.clock = clock;
    }

    /** The folder for all that the agent notes about output. */
    public Path folder() {
        return sandboxes.work().resolve("output");
    }

    /** The output in a sandbox, which need not exist yet. Does not block. */
    public TaskOutput of(String task, Path sandbox, Instant accepted) {
        return byContainer.computeIfAbsent(
                sandbox.getFileName(),
                container -> new TaskOutput(
                        task,
                        sandbox,
                        Stream.of("stdout", "stderr")
                                .map(name -> new StreamIndex(
                                        name,
                                        new RotatedFiles(sandbox.resolve(name), rotatedFiles),
                                        folder().resolve(container),
                                        clock,
                                        accepted))
                                .toList()));
    }

    /** The agent's own log as a stream. It is not among {@link #all}, and nobody notes the times of its lines. */
    public TaskOutput ofAgent(Path log) {
        TaskOutput output = new TaskOutput(
                "the agent",
                log,
                List.of(new StreamIndex(
                        "log", new RotatedFiles(log, rotatedFiles), folder().resolve("agent"), clock, Instant.EPOCH)));
        output.setEnded(false);
        return output;
    }

    /** Blocks at the first call, which finds those of earlier agent processes. */
    public synchronized List<TaskOutput> all() {
        if (!listed) {
            for (String name : Objects.requireNonNullElse(folder().toFile().list(), new String[0])) {
                load(folder().resolve(name).resolve(ORIGIN), Origin.class)
                        .ifPresent(
                                origin -> of(origin.task(), sandboxes.work().resolve(origin.sandbox()), Instant.EPOCH));
            }
            sandboxes
                    .all()
                    .forEach(sandbox -> Sandboxes.taskOf(sandbox).ifPresent(task -> of(task, sandbox, Instant.EPOCH)));
            load(folder().resolve(DELETED), Deleted.class).ifPresent(known -> deleted.putAll(known.until()));
            listed = true;
        }
        return List.copyOf(byContainer.values());
    }

    /** The time of the last line that was deleted with a sandbox. */
    public Optional<Instant> deletedUntil(Predicate<TaskOwner> owners) {
        return deleted.entrySet().stream()
                .filter(one -> owners.test(
                        one.getKey().startsWith("/") ? TaskOwner.ofApp(one.getKey()) : TaskOwner.ofJob(one.getKey())))
                .map(Map.Entry::getValue)
                .max(Instant::compareTo);
    }

    /** Tells {@code listener} of each deleted sandbox. It must not block. */
    public void onDeleted(Consumer<TaskOutput> listener) {
        listeners.add(listener);
    }

    /** Deletes the indexes of sandboxes that have been deleted. Blocks. */
    public void prune() {
        List<TaskOutput> gone = all().stream()
                .filter(output -> output.hasEnded() && Files.notExists(output.sandbox()))
                .toList();
        try {
            for (TaskOutput output : gone) {
                for (StreamIndex stream : output.streams()) {
                    Mark last = stream.look();
                    output.owner()
                            .filter(owner -> last.end() > 0)
                            .ifPresent(owner -> deleted.merge(
                                    owner.id(), last.time(), (one, other) -> one.isAfter(other) ? one : other));
                }
                FileTree.delete(folder().resolve(output.sandbox().getFileName()));
                if (byContainer.remove(output.sandbox().getFileName(), output)) {
                    listeners.forEach(listener -> listener.accept(output));
                }
            }
            if (!gone.isEmpty()) {
                saveDeleted();
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot clean up {}: {}", folder(), e.toString());
        }
    }

    private synchronized void saveDeleted() throws IOException {
        while (deleted.size() > DELETED_MAX) {
            deleted.remove(Collections.min(deleted.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
        WholeFile.replace(
                Files.createDirectories(folder()).resolve(DELETED), JsonCodec.PLAIN.bytes(new Deleted(deleted)));
    }

    /** Notes whose output it is, for later agent processes. Blocks. */
    void remember(TaskOutput output) {
        Path file = folder().resolve(output.sandbox().getFileName()).resolve(ORIGIN);
        try {
            if (Files.notExists(file)) {
                Files.createDirectories(file.resolveSibling(""));
                Sandboxes.keepToAgent(folder());
                Files.write(
                        file,
                        JsonCodec.PLAIN.bytes(new Origin(
                                output.task(),
                                sandboxes.work().relativize(output.sandbox()).toString())));
            }
        } catch (IOException e) {
            LOG.debug("cannot write {}", file, e); // the path of the sandbox names the task too
        }
    }

    /** Reads a file of {@link #folder}; empty if it is missing or damaged. Blocks. */
    public static <T> Optional<T> load(Path file, Class<T> type) {
        try {
            return Files.exists(file)
                    ? Optional.of(JsonCodec.PLAIN.read(Files.readAllBytes(file), type))
                    : Optional.empty();
        } catch (IOException | JsonException e) {
            LOG.warn("ignoring the damaged file {}: {}", file, e.getMessage());
            return Optional.empty();
        }
    }
}
