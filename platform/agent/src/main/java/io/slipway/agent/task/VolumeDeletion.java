package io.slipway.agent.task;

import io.slipway.mesosapi.FrameworkId;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes persistent volumes, each as soon as no task uses it. Owner: the agent's loop. */
public final class VolumeDeletion {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeDeletion.class);

    private final TaskRegistry tasks;
    private final TaskServices services;
    private final Map<FrameworkId, Set<String>> waiting = new HashMap<>();

    /** Volumes in use are deleted when their tasks in {@code tasks} have ended. */
    public VolumeDeletion(TaskRegistry tasks, TaskServices services) {
        this.tasks = tasks;
        this.services = services;
        tasks.onEnd(this::deleteUnused);
    }

    /** Deletes these volumes of a framework. */
    public void delete(FrameworkId frameworkId, List<String> persistenceIds) {
        waiting.computeIfAbsent(frameworkId, _ -> new HashSet<>()).addAll(persistenceIds);
        deleteUnused();
    }

    private void deleteUnused() {
        waiting.forEach((frameworkId, ids) -> {
            Set<String> used = used(frameworkId, ids);
            for (String id : List.copyOf(ids)) {
                if (!used.contains(id)) {
                    ids.remove(id);
                    deleteNow(frameworkId, id);
                }
            }
        });
        waiting.values().removeIf(Set::isEmpty);
    }

    private Set<String> used(FrameworkId frameworkId, Set<String> among) {
        Set<String> used = new HashSet<>();
        for (TaskRun run : tasks.all().stream().filter(TaskRun::active).toList()) {
            if (run.record().frameworkId().equals(frameworkId)) {
                run.record().task().volumes().forEach(volume -> used.add(volume.persistenceId()));
            }
            run.record().task().namedVolumes().forEach(volume -> used.add(volume.id()));
            among.stream().filter(run::hasImageVolume).forEach(used::add);
        }
        return used;
    }

    private void deleteNow(FrameworkId frameworkId, String id) {
        services.blocking().execute(() -> {
            try {
                services.volumes().destroy(frameworkId, id);
            } catch (IOException | RuntimeException e) {
                LOG.error("cannot delete volume {} of framework {}", id, frameworkId, e);
            }
        });
    }
}
