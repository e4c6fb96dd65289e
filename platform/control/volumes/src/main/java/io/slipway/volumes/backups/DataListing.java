package io.slipway.volumes.backups;

import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.volumes.backups.VolumeBackupRecord.History;
import io.slipway.volumes.backups.VolumeBackupRecord.Reading;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that has data, with its last good backup, as the API shows it. It has no secrets.
 *
 * @param volumesOn whether the schedule covers volumes now
 * @param completedRun the backups of volumes have ended that follow the cluster's runs up to this one
 * @param clusterBackup the time of the last good backup of the masters' state
 * @param clusterReadBack when their backups were last found intact
 */
public record DataListing(
        boolean volumesOn,
        long completedRun,
        Optional<Instant> clusterBackup,
        Optional<Instant> clusterReadBack,
        List<DataRow> volumes) {
    /**
     * @param id empty, like the node, for a volume that was removed
     * @param state present, lost, removed, host-path or external
     * @param failed whether the last attempt has left no backup
     * @param skipped whether the schedule leaves it out, because it is lost or for the reason in the note
     * @param readBack when its backups were last found intact
     * @param readingBack whether a read-back that a user has asked for waits or runs
     * @param unread whether the last read-back has failed or found damage
     * @param ownBackups whether its package keeps backups itself
     * @param excluded whether its definition says that it needs no backups
     */
    public record DataRow(
            String origin,
            String id,
            String app,
            String name,
            Optional<Integer> instance,
            String path,
            String state,
            String agentId,
            String host,
            Optional<BackupCalls.Snapshot> last,
            boolean pending,
            boolean failed,
            boolean skipped,
            String note,
            Optional<Instant> readBack,
            boolean readingBack,
            boolean unread,
            boolean ownBackups,
            boolean excluded) {}

    /** @param shown decides by the app of a volume */
    static DataListing of(
            VolumeBackupsCore core,
            Optional<ClusterBackups> cluster,
            List<DataVolume> volumes,
            Predicate<String> shown) {
        Map<String, DataRow> rows = new HashMap<>();
        core.histories().stream()
                .filter(one -> one.last().isPresent())
                .forEach(one -> rows.put(one.origin(), row(core, cluster, one, Optional.empty())));
        volumes.forEach(one -> rows.put(
                one.origin(),
                row(core, cluster, core.history(one.origin()).orElse(History.of(one)), Optional.of(one))));
        return new DataListing(
                core.settings().on() && cluster.filter(one -> !one.paused()).isPresent(),
                core.completedRound(),
                cluster.flatMap(ClusterBackups::last),
                cluster.flatMap(one -> one.readBacks().last()),
                rows.values().stream()
                        .filter(row -> shown.test(row.app()))
                        .sorted(Comparator.comparing(DataRow::name).thenComparing(DataRow::origin))
                        .toList());
    }

    private static DataRow row(
            VolumeBackupsCore core, Optional<ClusterBackups> cluster, History history, Optional<DataVolume> volume) {
        String exemption = volume.map(core::exemption).orElse("");
        Reading reading = core.reading(history.origin());
        String unread = !reading.damage().isEmpty()
                ? "its backups are damaged: " + reading.damage()
                : reading.failure().isEmpty() ? "" : "its backups cannot be read back: " + reading.failure();
        DataVolume.Title title = volume.map(DataVolume::title).orElse(history.title());
        String own = volume.flatMap(DataVolume::ownBackups)
                .map(place -> "its package keeps backups in " + place)
                .orElse("");
        String caveat = volume.map(DataVolume::caveat).orElse("");
        return new DataRow(
                history.origin(),
                volume.map(DataVolume::id).orElse(""),
                title.app(),
                title.name(),
                Optional.of(title.instance()).filter(index -> index >= 0),
                title.path(),
                volume.map(one -> one.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .orElse("removed"),
                volume.map(one -> one.node().id()).orElse(""),
                volume.map(one -> one.node().host()).orElse(""),
                core.lastGood(history.origin()),
                history.isPending(),
                history.owed().isPresent() && !history.failure().isEmpty(),
                !exemption.isEmpty()
                        || volume.filter(one -> one.kind() == DataVolume.Kind.LOST)
                                .isPresent(),
                Stream.of(history.failure(), unread, exemption, own, exemption.isEmpty() ? caveat : "")
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; ")),
                reading.time(),
                cluster.filter(one -> core.isReadBackRequested(history, one)).isPresent(),
                !unread.isEmpty(),
                !own.isEmpty(),
                volume.filter(core::isExcluded).isPresent());
    }
}
