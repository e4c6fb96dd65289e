package io.slipway.volumes.backups;

import io.slipway.client.Backups;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.volumes.backups.VolumeBackupRecord.History;
import io.slipway.volumes.backups.VolumeBackupRecord.Reading;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists everything that has data, with its last good backup, for the API. */
final class DataListing {
    private DataListing() {}

    /** @param shown decides by the app of a volume */
    static Backups.Data of(
            VolumeBackupsCore core,
            Optional<ClusterBackups> cluster,
            List<DataVolume> volumes,
            Predicate<String> shown) {
        Map<String, Backups.DataVolume> rows = new HashMap<>();
        core.histories().stream()
                .filter(one -> one.last().isPresent())
                .forEach(one -> rows.put(one.origin(), row(core, cluster, one, Optional.empty())));
        volumes.forEach(one -> rows.put(
                one.origin(),
                row(core, cluster, core.history(one.origin()).orElse(History.of(one)), Optional.of(one))));
        return new Backups.Data(
                core.settings().on() && cluster.filter(one -> !one.paused()).isPresent(),
                core.completedRound(),
                cluster.flatMap(ClusterBackups::last),
                cluster.flatMap(one -> one.readBacks().last()),
                rows.values().stream()
                        .filter(row -> shown.test(row.app()))
                        .sorted(Comparator.comparing(Backups.DataVolume::name)
                                .thenComparing(Backups.DataVolume::origin))
                        .toList());
    }

    private static Backups.DataVolume row(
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
        return new Backups.DataVolume(
                history.origin(),
                volume.map(DataVolume::id).orElse(""),
                title.app(),
                title.name(),
                Optional.of((long) title.instance()).filter(index -> index >= 0),
                title.path(),
                volume.map(one -> one.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .orElse("removed"),
                volume.map(one -> one.node().id()).orElse(""),
                volume.map(one -> one.node().host()).orElse(""),
                core.lastGood(history.origin()).map(DataListing::snapshot),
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
                Optional.of(volume.filter(core::isExcluded).isPresent()));
    }

    static Backups.Snapshot snapshot(BackupCalls.Snapshot stored) {
        return new Backups.Snapshot(stored.number(), stored.time(), stored.bytes(), false);
    }
}
