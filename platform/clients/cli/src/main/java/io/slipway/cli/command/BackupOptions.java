package io.slipway.cli.command;

import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.SealingKey;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Backups;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that set the schedule of backups, for {@code backup schedule} and {@code install backup}. */
public final class BackupOptions {
    @Option(
            names = "--to",
            paramLabel = "LOCATION",
            description = "Absolute path of a folder on the masters, or s3://bucket/folder.")
    private @Nullable String to;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "File with the key; created if it does not exist. The cluster gets only its public half.")
    private @Nullable Path keyFile;

    @Option(names = "--change-key", description = "Allow another key than before. Earlier backups still need theirs.")
    private boolean changeKey;

    @Option(names = "--cron", paramLabel = "EXPRESSION", description = "When to take a backup. At first: '0 * * * *'.")
    private @Nullable String cron;

    @Option(names = "--timezone", paramLabel = "ZONE", description = "Time zone of --cron. At first: UTC.")
    private @Nullable String zone;

    @Option(names = "--keep", paramLabel = "N", description = "Keep the newest N backups. At first: 24.")
    private @Nullable Integer keep;

    @Option(
            names = "--keep-days",
            paramLabel = "N",
            description = "Also keep the last backup of each of N days. At first: 14.")
    private @Nullable Integer keepDays;

    @Option(
            names = "--read-back",
            paramLabel = "DURATION",
            description = "How often all backups are read back, such as 12h or 30d, or never. At first: 7d.")
    private @Nullable String readBack;

    @Option(names = "--volumes", description = "Back up volumes again after --no-volumes.")
    private boolean volumes;

    @Option(names = "--no-volumes", description = "Take no backups of volumes. Existing ones stay.")
    private boolean noVolumes;

    @Mixin
    private S3Options s3 = new S3Options();

    /** Whether none of them was given. */
    public boolean isEmpty() {
        return keyFile == null
                && !changeKey
                && !volumes
                && !noVolumes
                && change(Optional.empty()).json().fields().isEmpty();
    }

    /**
     * Whether they switch the backups of volumes on.
     *
     * @param first whether there is no schedule yet
     */
    public boolean addsVolumes(boolean first) {
        return volumes || (first && !noVolumes);
    }

    /** Whether a key was named. */
    public boolean hasKey() {
        return keyFile != null;
    }

    /** Changes the schedule, and returns the key if one was named. */
    public Optional<SealingKey> apply(Backups backups, Terminal terminal) {
        var _ = change(Optional.empty()); // A wrong option must not leave a new key behind.

        Optional<String> present = backups.status().schedule().map(Backups.Schedule::key);
        if (present.isEmpty() && (to == null || keyFile == null)) {
            throw CommandException.usage("there is no schedule yet; the first one needs --to and --key-file");
        }
        if (volumes && noVolumes) {
            throw CommandException.usage("--volumes and --no-volumes cannot be used together");
        }
        if (changeKey && keyFile == null) {
            throw CommandException.usage("--change-key needs --key-file with the file for the new key");
        }
        Optional<SealingKey> key = Optional.ofNullable(keyFile).map(file -> key(file, present, terminal));
        backups.schedule(change(key.map(SealingKey::hex)));
        if (addsVolumes(present.isEmpty()) || noVolumes) {
            backups.coverVolumes(!noVolumes).forEach(obstacle -> terminal.note("slipway: warning: " + obstacle + "."));
        }
        return key;
    }

    private SealingKey key(Path file, Optional<String> present, Terminal terminal) {
        boolean exists = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        BackupKey key = exists ? BackupKey.read(file) : BackupKey.generate();
        if (!changeKey
                && present.isPresent()
                && !present.get().equals(key.sealing().id())) {
            throw CommandException.usage("backups have the key " + present.get() + ", but " + file
                    + (exists ? " has the key " + key.sealing() : " does not exist")
                    + "; name the right file, or add --change-key");
        }
        if (!exists) {
            key.write(file);
            terminal.note("Created the key " + key.sealing() + " in " + file
                    + ". Keep a copy away from this machine and the cluster: no backup can be restored without it.");
        }
        return key.sealing();
    }

    private Backups.ScheduleChange change(Optional<String> key) {
        return s3.change(
                Optional.ofNullable(to),
                key,
                Optional.ofNullable(cron),
                Optional.ofNullable(zone),
                Optional.ofNullable(keep),
                Optional.ofNullable(keepDays),
                Optional.ofNullable(readBack));
    }
}
