package io.slipway.installer.cli;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.GivenKey;
import io.slipway.backups.file.InstallerFiles;
import io.slipway.backups.file.LogKeyring;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.S3Options;
import io.slipway.installer.inventory.RecoveredYaml;
import io.slipway.installer.rollout.MasterRestore;
import io.slipway.installer.rollout.RestoredSchedule;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.Ownership;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that can begin in an empty folder, with the installer's files from a backup. */
abstract class RecoveryCommand extends HostsCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The backup. With --from, its name there; default: the newest.")
    private String backupName = "";

    @Option(
            names = "--from",
            paramLabel = "LOCATION",
            description = "Take the backup from this local folder or s3://bucket/folder.")
    private String from = "";

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Key of a scheduled backup; for another one of an encrypted log, the log-key-file.")
    private @Nullable Path keyFile;

    @Mixin
    private S3Options s3 = new S3Options();

    @Option(
            names = "--ssh-user",
            paramLabel = "USER",
            description = "Your user on the hosts; it is written into cluster.yaml.")
    private String sshUser = "";

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "Your SSH key; its path is written into cluster.yaml.")
    private String sshKey = "";

    /**
     * @param epoch the highest in its location; 0 for a file
     * @param logKeys those of the key file, if the backup needs some
     */
    record Chosen(String name, OpenedBackup backup, long epoch, LogKeyring logKeys) {}

    RecoveryCommand(InstallerContext context) {
        super(context);
    }

    @Override
    final Access access() {
        return Access.RECOVERS;
    }

    final boolean namesBackup() {
        return !backupName.isEmpty() || !from.isEmpty();
    }

    /** How the options reach the backups. */
    final RestoredSchedule givenAccess() {
        return new RestoredSchedule(from, s3.change());
    }

    final Optional<BackupKey> key() {
        return Optional.ofNullable(keyFile).map(context().folder()::resolve).map(BackupKey::read);
    }

    /** @param begun the name of the backup of an interrupted run, which a newer one must not replace */
    final Chosen chooseBackup(Optional<String> begun) {
        if (!namesBackup()) {
            throw CommandException.usage("name the FILE of a backup, or its location in --from");
        }
        if (from.isEmpty()) {
            Path file = context().folder().resolve(backupName);
            GivenKey given =
                    GivenKey.of(Optional.ofNullable(keyFile).map(context().folder()::resolve), file);
            return new Chosen(backupName, BackupFile.open(file, given.backup()), 0, given.log());
        }
        BackupKey key = key().orElseThrow(
                        () -> CommandException.usage("the backups in " + from + " are encrypted; add --key-file"));
        try (BackupStore store = s3.location(
                        from.contains("://")
                                ? from
                                : context().folder().resolve(from).toString())
                .open()) {
            if (backupName.isEmpty()) {
                backupName = begun.filter(store.list()::containsKey)
                        .orElseGet(() -> newest(store.backups(), key.sealing().id()));
                terminal().note("took the backup " + backupName);
            }
            return new Chosen(
                    backupName,
                    BackupFile.open(store.get(backupName), backupName, Optional.of(key)),
                    new StoredEpochs(store).highest(),
                    LogKeyring.NONE);
        }
    }

    /** The key only chooses the cluster: an earlier key must not lead to an old backup without a word. */
    private String newest(List<StoredBackup> all, String key) {
        Map<String, String> newest = new LinkedHashMap<>();
        all.forEach(backup -> newest.putIfAbsent(backup.series(), backup.name()));
        newest.keySet()
                .retainAll(all.stream()
                        .filter(backup -> backup.key().equals(key))
                        .map(StoredBackup::series)
                        .toList());
        if (newest.size() > 1) {
            throw CommandException.usage(
                    from + " has backups of several clusters; name one of " + String.join(", ", newest.values()));
        }
        return newest.values().stream()
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        all.isEmpty()
                                ? "there are no backups in " + from
                                        + "; check the location, which is read from this machine"
                                : "no backup in " + from + " has the key " + key + "; the newest needs the key "
                                        + all.get(0).key()));
    }

    /** Makes {@code cluster.yaml} work on this machine; a {@code recovered} one was written on another. */
    final void adaptClusterFile(boolean recovered) {
        if (local()) {
            return;
        }
        ClusterFile file = clusterFile();
        RecoveredYaml before = new RecoveredYaml(ClusterFile.text(path()));
        RecoveredYaml present = recovered
                ? before.withoutMissing(
                        name -> Files.isReadable(file.file(name, context().home())),
                        file.base()
                                .normalize()
                                .relativize(state().path().resolve("copies"))
                                .toString())
                : before;
        if (!present.equals(before)) {
            terminal().note("note: " + path() + " no longer names the files that this machine lacks");
        }
        RecoveredYaml after = present.withLogin(
                sshUser,
                sshKey.isEmpty() ? "" : context().folder().resolve(sshKey).toString());
        if (!after.equals(before)) {
            WholeFile.writeText(path(), after.text());
        }
    }

    /** Never mixes the files of two clusters, and overwrites none. */
    final void recoverFolder(OpenedBackup backup, boolean described) {
        if (described) {
            checkCluster(backup);
        }
        backup.installer().ifPresent(installer -> {
            Map<String, byte[]> files = new TreeMap<>(installer.files());
            files.keySet().removeIf(name -> name.endsWith("/" + MasterRestore.PENDING));
            Path base = Objects.requireNonNull(path().toAbsolutePath().getParent());
            byte[] yaml = files.remove(InstallerFiles.CLUSTER_YAML);
            if (!described && yaml != null) {
                new InstallerFiles(Map.of(String.valueOf(path().getFileName()), yaml)).writeMissing(base);
                terminal().note("took " + path() + " from the backup; it lacks agents that were added since");
                checkCluster(backup);
            }
            List<String> written = new InstallerFiles(files).writeMissing(base);
            if (!written.isEmpty()) {
                terminal().note("took " + Format.count(written.size(), "file") + " of the installer from the backup");
            }
        });
        if (!(local() || Files.exists(path())) || state().clusterId().isEmpty()) {
            throw new CommandException(
                    "neither this folder nor " + backupName + " has the installer's files of the cluster "
                            + backup.cluster()
                            + ". Run the command where the cluster was installed from, or use a backup that was"
                            + " set up with 'slipway install backup'.");
        }
    }

    private void checkCluster(OpenedBackup backup) {
        StateFolder state = state();
        String name = String.valueOf(state.path().getFileName());
        if (!state.clusterId()
                .map(backup.cluster()::equals)
                .orElseGet(() -> Ownership.of(name, state).hasSameName(backup.cluster()))) {
            throw new CommandException(backupName + " is a backup of the cluster " + backup.cluster()
                    + ", but this folder belongs to " + state.clusterId().orElse(name)
                    + ". No host was changed. Use another backup, or run the command in an empty folder.");
        }
    }

    /** Files that cluster.yaml names may still be missing. */
    final StateFolder state() {
        ClusterFile file = clusterFile();
        return file.state(
                file.reading()
                        .inventory()
                        .orElseGet(() -> file.inventory(terminal(), context().home())),
                context().clock());
    }
}
