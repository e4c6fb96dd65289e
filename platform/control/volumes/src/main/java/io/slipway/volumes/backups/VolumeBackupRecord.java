package io.slipway.volumes.backups;

import io.slipway.mesosapi.agent.BackupCalls;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The records about backups of volumes in the log. A round is the number of the cluster's backup that it follows. */
sealed interface VolumeBackupRecord {
    /**
     * @param secret from which all passwords are derived; empty until backups are first switched on or off
     * @param series those under which volumes were backed up, newest first
     * @param round the last one that has begun
     */
    record Settings(boolean on, String secret, List<String> series, long round) implements VolumeBackupRecord {
        private static final int NAME_MAX = 80;

        boolean isChosen() {
            return !secret.isEmpty();
        }

        /** Returns the settings at the end of this backup of the cluster. */
        Settings following(ClusterBackups cluster) {
            return new Settings(on, secret, seriesWith(cluster.location()), cluster.runs());
        }

        private List<String> seriesWith(BackupCalls.Location location) {
            return Stream.concat(Stream.of(location.series()), series.stream())
                    .distinct()
                    .toList();
        }

        /**
         * Returns the repositories of a volume: those of this cluster, and then those of the clusters that it is a copy
         * of. Each list goes from this generation down to 0, and the very first is the one that it writes to.
         */
        List<List<BackupCalls.Repository>> repositories(BackupCalls.Location location, String origin, int generation) {
            String readable =
                    origin.substring(0, Math.min(origin.length(), NAME_MAX)).replaceAll("[^\\w-]+", "-");
            String name = readable + "-" + derived("name " + origin).substring(0, 16);
            return seriesWith(location).stream()
                    .map(one -> IntStream.iterate(generation, at -> at >= 0, at -> at - 1)
                            .mapToObj(at -> "volumes/" + one + "/" + name + (at == 0 ? "" : "." + at))
                            .map(path -> new BackupCalls.Repository(location, path, derived("password " + path)))
                            .toList())
                    .toList();
        }

        private String derived(String purpose) {
            try {
                Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(HexFormat.of().parseHex(secret), "HmacSHA256"));
                return HexFormat.of().formatHex(mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java has HmacSHA256", e);
            }
        }

        @Override
        public String toString() {
            return "backups of volumes are " + (on ? "on" : "off");
        }
    }

    /**
     * The backups of one volume. It outlives the volume for as long as there is one.
     *
     * @param wanted the last round that has asked for a backup; -1, like {@code tried}, if they are switched off
     * @param tried the last round whose backup has ended
     * @param owed since when a good backup is outstanding
     * @param failure of the last attempt; while nothing is owed, it concerns only what followed a good backup
     */
    record History(
            String origin,
            DataVolume.Title title,
            long wanted,
            long tried,
            Optional<Instant> owed,
            Optional<BackupCalls.Snapshot> last,
            String failure)
            implements VolumeBackupRecord {
        static History of(DataVolume volume) {
            return new History(volume.origin(), volume.title(), 0, 0, Optional.empty(), Optional.empty(), "");
        }

        boolean isOff() {
            return wanted < 0;
        }

        /** Returns the record that keeps a volume from getting backups also when its definition is gone. */
        History off() {
            return new History(origin, title, -1, -1, Optional.empty(), last, "");
        }

        boolean isPending() {
            return wanted > tried;
        }

        History asked(DataVolume volume, long round, Instant now) {
            return new History(
                    origin,
                    volume.title(),
                    round,
                    isPending() ? tried : round - 1,
                    owed.filter(now::isAfter).or(() -> Optional.of(now)),
                    last,
                    failure);
        }

        History succeeded(long round, BackupCalls.Taken taken, Instant now) {
            return new History(
                    origin,
                    title,
                    wanted,
                    round,
                    Optional.of(now).filter(any -> wanted > round),
                    Optional.of(taken.snapshot()),
                    taken.warning());
        }

        History failed(long round, String message) {
            return new History(origin, title, wanted, round, owed, last, message);
        }

        History found(Optional<BackupCalls.Snapshot> newest) {
            return new History(origin, title, wanted, tried, owed, newest, failure);
        }

        /** Returns a copy that belongs to the root, so that only operators and admins can restore it. */
        History disowned() {
            return new History(
                    origin,
                    new DataVolume.Title("/", title.name(), title.instance(), title.path()),
                    wanted,
                    tried,
                    owed,
                    last,
                    failure);
        }

        /** Returns the record for a volume that is to get no backup any more. */
        VolumeBackupRecord released() {
            return last.isEmpty()
                    ? new Forgotten(origin)
                    : new History(origin, title, wanted, wanted, Optional.empty(), last, "");
        }
    }

    /**
     * The read-backs of one volume. Restic would reuse damaged data for later backups, so damage begins a new
     * generation: another repository. Nothing is written to the damaged one or deleted from it any more.
     *
     * @param repository the URL of the one with the last backup; empty if that was taken before this record
     * @param request the last of {@link ClusterBackups.ReadBacks#requested} that was served
     * @param time when it was last found intact
     * @param number of the newest backup at that time
     * @param damage what was found; empty again after the next backup
     * @param failure why the last attempt could not read it
     */
    record Reading(
            String origin,
            int generation,
            String repository,
            long request,
            Optional<Instant> tried,
            Optional<Instant> time,
            long number,
            String damage,
            String failure)
            implements VolumeBackupRecord {
        static Reading of(String origin) {
            return new Reading(origin, 0, "", 0, Optional.empty(), Optional.empty(), 0, "", "");
        }

        /** Returns the record for a repository that was never read back. */
        Reading in(int other, String url) {
            return new Reading(origin, other, url, request, Optional.empty(), Optional.empty(), 0, "", "");
        }

        Reading after(long served, long newest, BackupCalls.Finding finding, Instant now) {
            Optional<Instant> at = Optional.of(now);
            return finding.damage().isEmpty()
                    ? new Reading(origin, generation, repository, served, at, at, newest, "", "")
                    : new Reading(
                            origin, generation + 1, repository, served, at, Optional.empty(), 0, finding.damage(), "");
        }

        /** @param why empty if there was nothing to read */
        Reading unread(long served, String why, Instant now) {
            return new Reading(origin, generation, repository, served, Optional.of(now), time, number, damage, why);
        }
    }

    /** Removes a history. */
    record Forgotten(String origin) implements VolumeBackupRecord {}
}
