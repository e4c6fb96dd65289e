package io.slipway.node.master;

import io.slipway.backups.BackupProgress;
import io.slipway.backups.ScheduledBackups;
import io.slipway.backups.store.BackupLocation;
import io.slipway.http.paths.Started;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.volumes.backups.ClusterBackups;
import io.slipway.volumes.backups.VolumeBackups;
import java.util.stream.Stream;

/** Lets the backups of volumes follow those of the cluster, with one health unit for both. */
record BackupWiring(VolumeBackups volumes) {
    Started start(ComponentContext context, ReplicatedLog log, ScheduledBackups.Cluster cluster) {
        Started started = ScheduledBackups.start(
                context,
                log,
                cluster,
                progress -> volumes.follow(() -> progress.get().map(BackupWiring::followed)));
        return started.withHealth(() -> {
            UnitHealth unit = started.health().orElseThrow().get();
            return unit.withProblems(Stream.concat(unit.problems().stream(), volumes.problems().stream())
                    .toList());
        });
    }

    private static ClusterBackups followed(BackupProgress progress) {
        BackupLocation at = progress.location();
        return new ClusterBackups(
                new BackupCalls.Location(
                        at.address(),
                        at.endpoint(),
                        at.region(),
                        at.credentials(),
                        at.authorities(),
                        progress.series()),
                new BackupCalls.Keep(
                        progress.retention().newest(), progress.retention().days()),
                progress.runs(),
                progress.good(),
                progress.paused(),
                progress.last(),
                new ClusterBackups.ReadBacks(
                        progress.readBackPeriod(), progress.readBacksRequested(), progress.lastReadBack()));
    }
}
