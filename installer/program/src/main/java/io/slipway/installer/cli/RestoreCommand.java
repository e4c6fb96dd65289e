package io.slipway.installer.cli;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.InstallerFiles;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Format;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.MasterSubstitution;
import io.slipway.installer.release.Compatibility;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.MasterRestore;
import io.slipway.installer.rollout.Rollout;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.Ownership;
import io.slipway.runtime.files.WholeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Rebuilds lost masters from a backup. */
@Command(
        name = "restore",
        description = {
            "Rebuilds lost masters from a backup. Running tasks are adopted.",
            "The masters in cluster.yaml may be fresh hosts, also at new addresses. If "
                    + "cluster.yaml or the installer's folder is lost, it is taken from the backup. "
                    + "Changes since the backup are undone. If it was interrupted, run it again to "
                    + "continue."
        },
        footer = {
            "%nExit codes: 0 done, 1 failed or refused, 2 usage or configuration error.",
            "%nExamples:",
            "  slipway install restore slipway.backup --key-file backup.key --dry-run",
            "  slipway install restore slipway.backup --key-file backup.key",
            "  slipway install restore slipway.backup --masters 10.0.1.1,10.0.1.2,10.0.1.3"
        })
final class RestoreCommand extends HostsCommand {
    private static final List<String> UNDONE = List.of(
            "Apps, pods, jobs, packages, secrets, teams, quotas and policies are as they were then.",
            "Removed users, revoked tokens and agents, and old passwords work again: revoke them again.",
            "Users and API tokens that were added since are gone.");

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path backupFile = Path.of("");

    @Option(names = "--key-file", paramLabel = "FILE", description = "Key of an encrypted backup.")
    private @Nullable Path keyFile;

    @Option(
            names = "--masters",
            paramLabel = "HOST",
            split = ",",
            description = "The new masters; they are written into cluster.yaml. Default: those that it has.")
    private List<String> masters = new ArrayList<>();

    @Option(
            names = "--run-missed-jobs",
            description =
                    "Treat the job times since the backup as missed, although they may have run. Default: skip them.")
    private boolean runMissedJobs;

    @Option(
            names = "--force",
            description = "Restore although stopped masters still have their state, which is set aside.")
    private boolean force;

    @Option(
            names = "--dry-run",
            description =
                    "Check the backup and the hosts, without changing them. Lost files of the installer are written.")
    private boolean dryRun;

    RestoreCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        if (local() && !masters.isEmpty()) {
            throw CommandException.usage("the cluster only consists of this machine: remove --masters or --local");
        }
        Path folder = context().folder();
        OpenedBackup backup = BackupFile.open(
                folder.resolve(backupFile),
                Optional.ofNullable(keyFile).map(folder::resolve).map(BackupKey::read));
        boolean described = local() || Files.exists(path());
        recoverFolder(backup, described);
        Optional<String> edited = masters.isEmpty()
                ? Optional.empty()
                : Optional.of(MasterSubstitution.all(ClusterFile.text(path()), masters));
        try (Session session = session(edited.map(text -> new ClusterFile(path(), InventoryReader.read(text)))
                .orElseGet(this::clusterFile))) {
            ReleaseArchive release = release(session);
            Rollout rollout = session.restoring(release);
            MasterRestore restore = new MasterRestore(
                    session.running(),
                    rollout,
                    new MasterRestore.Order(
                            backup.state(), Session.masters(session.state()), described, runMissedJobs));
            restore.check(force);
            List<String> hosts = session.inventory().masters().stream()
                    .map(HostSpec::address)
                    .toList();
            preflight(session, hosts::contains); // agents may have been lost with the masters
            if (dryRun) {
                print(backup, hosts, List.of());
                return;
            }
            edited.ifPresent(text -> WholeFile.writeText(path(), text));
            print(backup, hosts, restore.run(() -> {
                session.releases().restoring(release);
                session.saveMasters();
            }));
            try {
                deploy(session, release, rollout, () -> {});
            } finally {
                restore.end(); // a lost agent must not keep the commands for its removal from working
            }
        }
    }

    /** Never mixes the files of two clusters, and overwrites none. */
    private void recoverFolder(OpenedBackup backup, boolean described) {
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
                    "neither this folder nor " + backupFile + " has the installer's files of the cluster "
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
            throw new CommandException(backupFile + " is a backup of the cluster " + backup.cluster()
                    + ", but this folder belongs to " + state.clusterId().orElse(name)
                    + ". No host was changed. Use another backup, or run the command in an empty folder.");
        }
    }

    /** Files that cluster.yaml names may still be missing. */
    private StateFolder state() {
        ClusterFile file = clusterFile();
        return file.state(
                file.reading()
                        .inventory()
                        .orElseGet(() -> file.inventory(terminal(), context().home())),
                context().clock());
    }

    /** Backups have no archive, and a restore is no time for an upgrade. */
    private ReleaseArchive release(Session session) {
        Releases releases = session.releases();
        if (!releases.isLost()) {
            return releases.expected();
        }
        ReleaseArchive offered = session.offered();
        String known = releases.currentName();
        String version = Compatibility.of(offered).version();
        if (known.matches("\\d.*") && !(known + "-").startsWith(version + "-")) {
            throw new CommandException("the cluster ran release " + known + ", but only "
                    + offered.id().id()
                    + " is at hand. No host was changed. Set 'archive' in cluster.yaml to an archive of that version.");
        }
        if (!known.equals(offered.id().id())) {
            terminal()
                    .note("note: the archive of release " + known + " is lost; all hosts get "
                            + offered.id().id());
        }
        return offered;
    }

    private void print(OpenedBackup backup, List<String> hosts, List<String> found) {
        Instant time = backup.time()
                .orElseGet(() -> Instant.ofEpochMilli(
                        context().folder().resolve(backupFile).toFile().lastModified()))
                .truncatedTo(ChronoUnit.SECONDS);
        List<String> undone = new ArrayList<>(UNDONE);
        undone.add(
                runMissedJobs
                        ? "Job times since then count as missed, and may run a second time."
                        : "Job times since then are skipped, whether they ran or not.");
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("restored", !dryRun)
                            .with("cluster", backup.cluster())
                            .with(backup.time().isPresent() ? "backupTime" : "fileTime", time.toString())
                            .with("masters", Json.texts(hosts))
                            .with("undone", Json.texts(undone))
                            .with("found", Json.texts(found)));
            return;
        }
        Duration age = Duration.between(time, context().clock().now());
        terminal()
                .line((dryRun ? "Would restore " : "Restored ") + backup.cluster() + " on " + String.join(", ", hosts)
                        + ".");
        terminal()
                .line((backup.time().isPresent() ? "The backup is from " : "The backup's file is from ") + time + ", "
                        + age.toHours() + " h " + age.toMinutesPart() + " min ago. Later changes are undone:");
        undone.forEach(line -> terminal().line("  " + line));
        found.forEach(terminal()::line);
    }
}
