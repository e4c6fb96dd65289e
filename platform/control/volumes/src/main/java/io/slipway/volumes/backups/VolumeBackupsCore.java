package io.slipway.volumes.backups;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.replication.Core;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.time.Periodic;
import io.slipway.volumes.backups.VolumeBackupRecord.History;
import io.slipway.volumes.backups.VolumeBackupRecord.Reading;
import io.slipway.volumes.backups.VolumeBackupRecord.Settings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The state of the backups of volumes, and what follows from it. Changed on its loop only; any thread can read it. */
final class VolumeBackupsCore implements Core<VolumeBackupRecord> {
    private static final Settings OFF = new Settings(false, "", List.of(), 0);
    private static final Duration OVERDUE_MAX = Duration.ofHours(2);
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the backups of volumes", "version")
            .with("settings", Settings.class)
            .with("history", History.class)
            .with("reading", Reading.class)
            .with("forgotten", VolumeBackupRecord.Forgotten.class)
            .with("", Saved.class);

    private volatile Settings settings = OFF;
    private volatile PersistentMap<String, History> histories = PersistentMap.of();

    private volatile PersistentMap<String, Reading> readings = PersistentMap.of();

    private record Saved(
            Settings settings,
            List<History> histories,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Reading> readings) {}

    Settings settings() {
        return settings;
    }

    Collection<History> histories() {
        return histories.values();
    }

    Optional<History> history(String origin) {
        return Optional.ofNullable(histories.get(origin));
    }

    Reading reading(String origin) {
        return Optional.ofNullable(readings.get(origin)).orElseGet(() -> Reading.of(origin));
    }

    /** Returns the last backup, unless its repository has damage. */
    Optional<BackupCalls.Snapshot> lastGood(String origin) {
        return history(origin)
                .flatMap(History::last)
                .filter(any -> reading(origin).damage().isEmpty());
    }

    /** Whether the last round has asked for a backup of it. */
    private boolean isCovered(History volume) {
        return volume.wanted() == settings.round();
    }

    boolean isReadBackRequested(History volume, ClusterBackups cluster) {
        return isReadable(volume)
                && cluster.readBacks().requested() > reading(volume.origin()).request();
    }

    boolean isReadBackDue(History volume, ClusterBackups cluster, Instant now) {
        Reading last = reading(volume.origin());
        return isReadBackRequested(volume, cluster)
                || cluster.readBacks()
                        .period()
                        .filter(period -> isReadable(volume)
                                && Periodic.isDue(
                                        period, last.tried(), !last.failure().isEmpty(), now))
                        .isPresent();
    }

    private boolean isReadable(History volume) {
        return isCovered(volume) && lastGood(volume.origin()).isPresent();
    }

    private List<Problem> readBackProblems(History volume) {
        Reading last = reading(volume.origin());
        String name = volume.title().name();
        String backups = "the backups of " + volume.title().text();
        if (!last.damage().isEmpty()) {
            String cause = backups + " are damaged (" + last.damage()
                    + "); check that storage, and take a new backup, which uses none of their data";
            return List.of(Problem.critical("volume-backup-damaged", name, cause, "slipway backup run"));
        }
        String cause = backups + " cannot be read back: " + last.failure();
        return last.failure().isEmpty()
                ? List.of()
                : List.of(Problem.warning("volume-backup-unread", name, cause, "slipway backup read-back"));
    }

    String exemption(DataVolume volume) {
        return volume.exemption(wasOff(volume));
    }

    boolean isExcluded(DataVolume volume) {
        return volume.isExcluded(wasOff(volume));
    }

    private boolean wasOff(DataVolume volume) {
        return history(volume.origin()).filter(History::isOff).isPresent();
    }

    /** A round follows a good backup of the cluster, which then has the secret and the definitions for it. */
    boolean beginsRound(ClusterBackups cluster) {
        return settings.on() && cluster.good() && cluster.runs() != settings.round();
    }

    /** Returns the last round of which all backups have ended. */
    long completedRound() {
        long begun = settings.round();
        return histories().stream()
                .filter(History::isPending)
                .mapToLong(History::tried)
                .min()
                .orElse(begun);
    }

    /** Begins a round if one is due, and stops waiting for volumes that are gone or exempt. */
    List<VolumeBackupRecord> plan(ClusterBackups cluster, List<DataVolume> volumes, Instant now) {
        Map<String, DataVolume> covered = new TreeMap<>();
        Set<String> kept = new HashSet<>();
        List<VolumeBackupRecord> records = new ArrayList<>();
        for (DataVolume one : volumes) {
            if (one.kind() == DataVolume.Kind.PRESENT) {
                kept.add(one.origin());
                History history = history(one.origin()).orElse(History.of(one));
                if (exemption(one).isEmpty()) {
                    covered.put(one.origin(), one);
                } else if (!history.isOff()) {
                    records.add(history.off());
                }
            }
        }
        records.addAll(release(kept));
        if (beginsRound(cluster)) {
            covered.values()
                    .forEach(one -> records.add(
                            history(one.origin()).orElse(History.of(one)).asked(one, cluster.runs(), now)));
            records.add(settings.following(cluster)); // last, so that no reader takes the round for complete
        }
        return records;
    }

    List<VolumeBackupRecord> release(Set<String> except) {
        return histories().stream()
                .filter(one -> !except.contains(one.origin()) && !one.released().equals(one))
                .map(History::released)
                .toList();
    }

    /** Gives the backups below a path to the root, and stops waiting for further ones. */
    List<VolumeBackupRecord> disown(PathId team) {
        return histories().stream()
                .filter(one -> PathId.absolute(one.title().app()).isWithin(team))
                .map(one -> one.disowned().released())
                .toList();
    }

    List<Problem> problems(Instant now) {
        List<Problem> all = new ArrayList<>();
        for (History one : histories()) {
            String name = one.title().name();
            String backup = "the backup of " + one.title().text();
            List<Problem> own = new ArrayList<>(isCovered(one) ? readBackProblems(one) : List.of());
            if (!one.failure().isEmpty()) {
                own.add(Problem.warning(
                        "volume-backup-failed",
                        name,
                        backup + (one.owed().isPresent() ? " has failed: " : " is good, but ") + one.failure(),
                        "slipway backup volume status " + one.title().app()));
            }
            one.owed()
                    .filter(since -> now.isAfter(since.plus(OVERDUE_MAX)))
                    .ifPresent(since -> own.add(Problem.critical(
                                    "volume-backup-old",
                                    name,
                                    backup + " was due at " + since.truncatedTo(ChronoUnit.SECONDS),
                                    "slipway backup volume status "
                                            + one.title().app())
                            .withSince(since.plus(OVERDUE_MAX))));
            own.forEach(problem ->
                    all.add(problem.withPart(one.origin()).withPath(one.title().app())));
        }
        return all;
    }

    @Override
    public void apply(VolumeBackupRecord record) {
        PersistentMap<String, History> old = histories;
        PersistentMap<String, Reading> read = readings;
        switch (record) {
            case Settings changed -> settings = changed;
            case History history -> histories = old.with(history.origin(), history);
            case Reading reading -> readings = read.with(reading.origin(), reading);
            case VolumeBackupRecord.Forgotten(String origin) -> {
                histories = old.without(origin);
                readings = reading(origin).generation() == 0 ? read.without(origin) : read;
            }
        }
    }

    @Override
    public byte[] encode(VolumeBackupRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public VolumeBackupRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, VolumeBackupRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Saved(settings, List.copyOf(histories()), List.copyOf(readings.values())));
    }

    @Override
    public void restore(byte[] snapshot) {
        Saved saved = snapshot.length == 0 ? new Saved(OFF, List.of(), List.of()) : CODEC.decode(snapshot, Saved.class);
        settings = saved.settings();
        histories = PersistentMap.of();
        readings = PersistentMap.of();
        saved.histories().forEach(this::apply);
        saved.readings().forEach(this::apply);
    }
}
