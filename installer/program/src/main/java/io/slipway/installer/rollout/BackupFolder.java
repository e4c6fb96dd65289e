package io.slipway.installer.rollout;

import io.slipway.backups.store.BackupLocation;
import io.slipway.installer.steps.RestoreSteps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A backup location that is a folder on the masters. The methods do nothing for a bucket. */
public record BackupFolder(MasterReplacement.Setting cluster) {
    /** Creates it on each master that lacks it, if it is where the unit of a master allows writing. */
    public void create(String location) {
        if (Path.of(location).normalize().startsWith("/var/backups")) {
            onMasters(steps -> {
                steps.makeBackupFolder(location);
                return location;
            });
        }
    }

    /** Why this backup would be lost with the masters; empty if it is on a file system that they share. */
    public Optional<String> warning(String location, String backup) {
        if (!location.startsWith("/")) {
            return Optional.empty();
        }
        Map<String, String> types = onMasters(steps -> steps.fileSystemOf(location + "/" + backup));
        List<String> lacking = types.keySet().stream()
                .filter(master -> "".equals(types.get(master)))
                .toList();
        if (lacking.isEmpty() && types.values().stream().noneMatch(BackupLocation::isLocalDisk)) {
            return Optional.empty();
        }
        return Optional.of(location + " is on a master's own disk"
                + (lacking.isEmpty() ? "" : " (the backup is missing on " + String.join(", ", lacking) + ")")
                + ", so its backups are lost with that master. Mount a network file system there, or use S3.");
    }

    private Map<String, String> onMasters(Function<RestoreSteps, String> step) {
        Map<String, String> answers = new TreeMap<>();
        Duration timeout = cluster.inventory().ssh().commandTimeout();
        cluster.fleet()
                .onAll(cluster.inventory().masters(), (spec, host) -> step.apply(new RestoreSteps(host, timeout)))
                .forEach((spec, outcome) -> {
                    outcome.value().ifPresent(answer -> answers.put(spec.address(), answer));
                    outcome.failure()
                            .ifPresent(failure -> cluster.progress()
                                    .accept("warning: the folder of the backups is not checked on " + spec.address()
                                            + ": " + failure.found()));
                });
        return answers;
    }
}
