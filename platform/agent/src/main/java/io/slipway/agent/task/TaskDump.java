package io.slipway.agent.task;

import io.slipway.agent.backup.VolumeUser;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.staging.DumpMark;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a task back while one of its volumes has a {@link DumpMark}. A task that declares {@code backup.restore} is
 * launched, because a database has to run to load its dump, but only counts as running afterwards. Any other one is not
 * launched. Owner: the agent's loop.
 */
final class TaskDump {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int RETRY_SECONDS_MAX = 60;

    private final TaskInfo task;
    private final TaskRecord record;
    private final TaskServices services;
    private final TaskThreads threads;
    private final TaskMachine machine;
    private final Consumer<List<TaskAction>> perform;

    /** The volumes in which a task of this agent runs the command. */
    private final Set<Path> taken;

    /** The volumes that it waits for, with the paths. Written by one blocking step at a time. */
    private volatile Map<Path, List<String>> unloaded = Map.of();

    private Set<Path> claimed = Set.of();
    private int failures;
    private @Nullable Instant loaded;

    TaskDump(
            TaskRecord record,
            TaskServices services,
            TaskThreads threads,
            TaskMachine machine,
            Consumer<List<TaskAction>> perform,
            Set<Path> taken) {
        this.task = record.task();
        this.record = record;
        this.services = services;
        this.threads = threads;
        this.machine = machine;
        this.perform = perform;
        this.taken = taken;
    }

    /** The folders of its volumes, with their names for people. */
    private Map<Path, String> volumes() {
        Map<Path, String> volumes = new LinkedHashMap<>();
        task.volumes()
                .forEach(one -> volumes.put(
                        services.volumes().folder(Volumes.Place.of(record.frameworkId(), one, task.resources())),
                        one.containerPath()));
        new NamedMounts(services.volumes(), task).folders().forEach((one, folder) -> volumes.put(folder, one.name()));
        services.groupFolders().sharedBy(record).forEach(folder -> volumes.putIfAbsent(folder, "of the pod"));
        return volumes;
    }

    boolean mayHaveVolumes() {
        return !task.volumes().isEmpty() || task.container() != null;
    }

    boolean isPending() {
        return !unloaded.isEmpty();
    }

    /** The grace period of its health check begins then. */
    Optional<Instant> loadedAt() {
        return Optional.ofNullable(loaded);
    }

    /** Reads the marks. One that cannot be read counts as pending. Blocks; any thread. */
    void look() {
        Map<Path, List<String>> found = new LinkedHashMap<>();
        for (Path folder : volumes().keySet()) {
            DumpMark mark = new DumpMark(folder);
            try {
                if (task.labels().containsKey(BackupCalls.SELF_RESTORING_LABEL)) {
                    mark.remove();
                }
                found.put(folder, mark.unloaded(VolumeUser.saved(task.labels())));
            } catch (IOException e) {
                found.put(folder, List.of("unknown files (" + e + ")"));
            }
        }
        found.values().removeIf(List::isEmpty);
        unloaded = found;
    }

    /** Goes on when the task can be launched, or is killed. */
    void admit() {
        if (!isPending() || machine.killing() || BackupCalls.declaresRestore(task.labels())) {
            perform.accept(machine.prepared());
        } else {
            say("if no user has a command backup.restore that loads it, declare one, or start with these files by"
                    + " 'slipway volume accept'");
            later(POLL, this::admit);
        }
    }

    /** Takes the turn to run the command if it is free. At a launch, so that a pod's first container gets it. */
    void claim() {
        if (claimed.isEmpty()
                && VolumeUser.restores(task.name(), task.labels())
                && Collections.disjoint(taken, unloaded.keySet())) {
            claimed = unloaded.keySet();
            taken.addAll(claimed);
        }
    }

    /** Gives that turn up. */
    void release() {
        taken.removeAll(claimed);
        claimed = Set.of();
    }

    /** Runs the command until it succeeds, or waits for the task that does. The first attempts may find no server. */
    void load(Container container) {
        if (!machine.isLoading() || machine.killing()) {
            return;
        }
        if (!isPending()) {
            release();
            loaded = services.loop().clock().now();
            perform.accept(machine.launched());
            return;
        }
        if (failures == 0) {
            say("backup.restore loads it");
        }
        claim();
        if (claimed.isEmpty()) {
            later(POLL, () -> load(container));
            return;
        }
        threads.blocking(() -> {
            String failure = attempt(container);
            threads.onLoop(() -> {
                if (failure == null) {
                    load(container);
                } else {
                    say(failure + "; it is tried again");
                    later(Duration.ofSeconds(Math.min(++failures, RETRY_SECONDS_MAX)), () -> load(container));
                }
            });
        });
    }

    /** Blocks, and returns the failure. It looks first, because another task may have had its turn meanwhile. */
    private @Nullable String attempt(Container container) {
        try {
            look();
            if (isPending()) {
                new VolumeUser(task.name(), task.labels(), container).restore();
                for (Path folder : unloaded.keySet()) {
                    new DumpMark(folder).loaded(VolumeUser.saved(task.labels()));
                }
                look();
            }
            return null;
        } catch (IOException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void later(Duration delay, Runnable next) {
        EventLoop.Timer _ = services.loop()
                .schedule(
                        delay,
                        () -> threads.onLoop(() -> threads.blocking(() -> {
                            look();
                            threads.onLoop(next);
                        })));
    }

    private void say(String state) {
        List<String> parts = new ArrayList<>();
        unloaded.forEach((folder, paths) ->
                parts.add("the volume " + volumes().get(folder) + " has only " + String.join(", ", paths)));
        perform.accept(machine.held(FixedWording.DUMP_NOT_LOADED.with(String.join(", and ", parts) + "; " + state)));
    }
}
