package io.slipway.agent.pressure;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.machine.FolderSizes;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.agent.volume.Volumes;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the disks and persistent volumes of an agent, for its health. A volume is watched from its first task until
 * it is deleted, because the tasks of a full one may keep failing. A file has the latest results for the next agent
 * process. Owner: the agent's loop.
 */
public final class SpaceWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceWatch.class);
    /** Measuring volumes with many files is slow, so the pause after it is so many times as long. */
    private static final int RESTRAINT = 50;

    private final Volumes volumes;
    private final FolderSizes sizes;
    private final Executor blocking;
    private final Clock clock;
    /** With the task and the size of their last use. */
    private final Map<Path, Space> watched = new ConcurrentHashMap<>();

    private final Map<Path, Space> measured = new ConcurrentHashMap<>();
    private final Map<Path, LongFunction<String>> remedies = new ConcurrentHashMap<>();
    private volatile List<Space> disks = List.of();
    private final Path file;
    private volatile Map<Path, Space> saved;
    private volatile long dueNanos;
    private CompletableFuture<?> ofDisks = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> ofVolumes = CompletableFuture.completedFuture(null);

    /** By folder. */
    record Saved(Map<String, Space> volumes) {}

    /**
     * Reads the results of the previous process.
     *
     * @param blocking for the file system
     */
    public SpaceWatch(Volumes volumes, Executor blocking, Clock clock) {
        this.volumes = volumes;
        this.sizes = new FolderSizes(clock);
        this.blocking = blocking;
        this.clock = clock;
        this.dueNanos = clock.nanoTime();
        this.file = volumes.work().resolve("volume-sizes.json");
        this.saved = load(file);
        watched.putAll(saved);
        measured.putAll(saved);
    }

    private static Map<Path, Space> load(Path file) {
        Map<Path, Space> found = new LinkedHashMap<>();
        try {
            if (Files.exists(file)) {
                JsonCodec.PLAIN
                        .read(Files.readAllBytes(file), Saved.class)
                        .volumes()
                        .forEach((folder, space) -> found.put(Path.of(folder), space));
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot read {}; volumes are measured from their next task on: {}", file, e.toString());
        }
        return found;
    }

    private void save() {
        Map<Path, Space> now = Map.copyOf(measured);
        if (now.equals(saved)) {
            return;
        }
        Map<String, Space> byFolder = new LinkedHashMap<>();
        now.forEach((folder, space) -> byFolder.put(folder.toString(), space));
        try {
            WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(JsonCodec.PLAIN.bytes(new Saved(byFolder))));
            saved = now;
        } catch (IOException e) {
            LOG.debug("cannot write {}; the next measurement tries again", file, e);
        }
    }

    /** Watches the volumes of a task from now on. */
    public void watch(TaskRecord record) {
        new NamedMounts(volumes, record.task()).folders().forEach((volume, folder) -> {
            if (NamedMounts.knowsSize(volume)) {
                watch(
                        folder,
                        new PersistentVolume(volume.id(), volume.name(), volume.sizeMb()),
                        record.task().taskId().value());
            }
        });
        for (PersistentVolume volume : record.task().volumes()) {
            watch(
                    volumes.folder(Volumes.Place.of(
                            record.frameworkId(), volume, record.task().resources())),
                    volume,
                    record.task().taskId().value());
        }
    }

    void watch(Path folder, PersistentVolume volume, String task) {
        watched.put(folder, new Space(volume.persistenceId(), task, 0, volume.sizeMb() << 20));
    }

    /** Marks the size of a watched volume as a limit. The remedy gets the bytes that are used. */
    public void enforce(Path folder, LongFunction<String> remedy) {
        remedies.put(folder, remedy);
    }

    /** The latest result for a volume; 0 without one. */
    public long usedBytes(Path folder) {
        Space space = measured.get(folder);
        return space == null ? 0 : space.usedBytes();
    }

    /** Measures a folder now, and keeps the result if it is a watched volume. Blocks while it starts a process. */
    public CompletableFuture<Long> measure(Path folder) {
        return sizes.measure(folder).thenApply(size -> {
            Space volume = watched.get(folder);
            LongFunction<String> remedy = remedies.get(folder);
            if (volume != null) {
                String words = remedy == null ? volume.remedy() : remedy.apply(size.bytes());
                measured.put(folder, new Space(volume.name(), volume.task(), size.bytes(), volume.sizeBytes(), words));
            }
            return size.bytes();
        });
    }

    /** Starts the measurements that are due, one volume after the other. Completes when they have ended. */
    public CompletableFuture<Void> renew() {
        if (ofDisks.isDone()) {
            ofDisks = CompletableFuture.completedFuture(null).thenRunAsync(this::measureDisks, blocking);
        }
        long start = clock.nanoTime();
        if (ofVolumes.isDone() && start - dueNanos >= 0) {
            CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
            for (Path folder : List.copyOf(watched.keySet())) {
                all = all.thenComposeAsync(done -> renew(folder), blocking);
            }
            ofVolumes = all.thenRun(() -> dueNanos = start + RESTRAINT * (clock.nanoTime() - start))
                    .thenRunAsync(this::save, blocking);
        }
        return CompletableFuture.allOf(ofDisks, ofVolumes);
    }

    /** The latest results, the disk of the work folder first. */
    public List<Space> spaces() {
        return Stream.concat(disks.stream(), measured.values().stream()).toList();
    }

    private void measureDisks() {
        Map<String, Space> byMount = new LinkedHashMap<>();
        for (Path folder : Stream.concat(
                        Stream.of(volumes.work()), volumes.disks().stream().map(Path::of))
                .toList()) {
            try {
                Space disk = Space.ofDisk(folder);
                byMount.putIfAbsent(disk.name(), disk);
            } catch (IOException e) {
                LOG.debug("cannot measure the disk of {}; tasks that need it say why", folder, e);
            }
        }
        disks = List.copyOf(byMount.values());
    }

    private CompletableFuture<Void> renew(Path folder) {
        if (!Files.isDirectory(folder)) {
            watched.remove(folder);
            measured.remove(folder);
            remedies.remove(folder);
            return CompletableFuture.completedFuture(null);
        }
        return measure(folder).handle((bytes, failure) -> {
            if (failure != null) {
                LOG.debug("cannot measure the volume {}", folder, failure);
            }
            return null;
        });
    }
}
