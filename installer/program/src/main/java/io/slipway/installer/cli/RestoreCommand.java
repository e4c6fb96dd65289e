package io.slipway.installer.cli;

import io.slipway.backups.file.OpenedBackup;
import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.MasterSubstitution;
import io.slipway.installer.inventory.RecoveredYaml;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.machines.JoinedMachines;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.LostAgents;
import io.slipway.installer.rollout.MasterRestore;
import io.slipway.installer.rollout.Rollout;
import io.slipway.installer.state.SavedLogKeys;
import io.slipway.runtime.files.WholeFile;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Rebuilds lost masters from a backup. */
@Command(
        name = "restore",
        description = {
            "Rebuilds lost masters from a backup. Running tasks are adopted.",
            "Masters and agents may be fresh hosts, also at new addresses. If "
                    + "cluster.yaml or the installer's folder is lost, it is taken from the backup. "
                    + "Changes since the backup are undone. If it was interrupted, run it again to "
                    + "continue."
        },
        footer = {
            "%nExit codes: 0 done, 1 failed or refused, 2 usage or configuration error.",
            "%nExamples:",
            "  slipway install restore --from /mnt/backups --key-file backup.key --accept-new-host-keys",
            "  slipway install restore slipway.backup --key-file backup.key --dry-run",
            "  slipway install restore slipway.backup --key-file backup.key",
            "  slipway install restore slipway.backup --masters 10.0.1.1,10.0.1.2,10.0.1.3"
        })
final class RestoreCommand extends RecoveryCommand {
    private static final List<String> UNDONE = List.of(
            "Apps, pods, jobs, packages, secrets, teams, quotas and policies are as they were then.",
            "Access that was revoked since stays revoked, unless the report says otherwise.",
            "Users and API tokens that were added since are gone.",
            "Backups lack the files of bundles: import each one again with 'slipway bundle import FILE'.");

    /** The installer's file with the name of the backup of the last restore. */
    private static final String BACKUP = "restore-backup";

    @Option(
            names = "--masters",
            paramLabel = "HOST",
            split = ",",
            description = "The new masters; they are written into cluster.yaml. Default: those that it has.")
    private List<String> masters = new ArrayList<>();

    @Option(
            names = "--agents",
            paramLabel = "HOST",
            split = ",",
            description = "All agents, if some have new addresses. Those that are left out are marked as gone.")
    private List<String> agents = new ArrayList<>();

    @Option(names = "--public-agents", paramLabel = "HOST", split = ",", description = "The same for public agents.")
    private List<String> publicAgents = new ArrayList<>();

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
        if (local() && namesHosts()) {
            throw CommandException.usage(
                    "the cluster only consists of this machine: remove --masters or --local, and name no agents");
        }
        boolean described = local() || Files.exists(path());
        Chosen chosen =
                chooseBackup(described && MasterRestore.isPending(state()) ? state().read(BACKUP) : Optional.empty());
        recoverFolder(chosen.backup(), described);
        adaptClusterFile(!described);
        Optional<String> edited = withNewHosts();
        try (Session session = session(edited.map(text -> new ClusterFile(path(), InventoryReader.read(text)))
                .orElseGet(this::clusterFile))) {
            new SavedLogKeys(session.state()).prepareRestore(chosen.backup().state(), chosen.name(), chosen.logKeys());
            ReleaseArchive release = session.restoredRelease();
            Rollout rollout = session.restoring(release);
            MasterRestore restore = new MasterRestore(
                    session.running(),
                    rollout,
                    new MasterRestore.Order(
                            chosen.backup().state(),
                            Session.masters(session.state()),
                            described,
                            runMissedJobs,
                            replacedAgents(session),
                            chosen.epoch(),
                            givenAccess()));
            restore.check(force);
            List<String> hosts = session.inventory().masters().stream()
                    .map(HostSpec::address)
                    .toList();
            preflight(session, hosts::contains); // agents may have been lost with the masters
            if (dryRun) {
                print(chosen, hosts, List.of());
                return;
            }
            session.beginChanges();
            boolean moved = !Session.masters(session.state()).containsAll(hosts);
            session.state().write(BACKUP, chosen.name());
            print(chosen, hosts, restore.run(() -> {
                edited.ifPresent(text -> WholeFile.writeText(path(), text));
                session.releases().restoring(release);
                session.saveMasters();
            }));
            try {
                deploy(session, release, rollout, () -> {});
            } finally {
                restore.end(); // a lost agent must not keep the commands for its removal from working
                LostAgents.adviceOnVolumes(session.running()).ifPresent(json() ? terminal()::note : terminal()::line);
            }
            if (moved) {
                warnOfNewAddresses(session);
            }
        }
    }

    private static void warnOfNewAddresses(Session session) {
        JoinedMachines joined = session.joined();
        joined.sentence("not told the masters' new addresses: replace such machines, or add them to cluster.yaml.")
                .ifPresent(session::note);
        joined.afterNewMasters().forEach(session::note);
    }

    /** The text of {@code cluster.yaml} with the hosts of the options; empty if none is given. */
    private Optional<String> withNewHosts() {
        if (!namesHosts()) {
            return Optional.empty();
        }
        String text = new RecoveredYaml(ClusterFile.text(path()))
                .withAgents(Role.AGENT, agents)
                .withAgents(Role.PUBLIC_AGENT, publicAgents)
                .text();
        return Optional.of(masters.isEmpty() ? text : MasterSubstitution.all(text, masters));
    }

    private boolean namesHosts() {
        return !masters.isEmpty() || !agents.isEmpty() || !publicAgents.isEmpty();
    }

    /** The agents that the options take out of {@code cluster.yaml}. */
    private List<HostSpec> replacedAgents(Session session) {
        List<String> staying = session.inventory().hosts().stream()
                .filter(HostSpec::runsTasks)
                .map(HostSpec::address)
                .toList();
        return clusterFile().reading().inventory().stream()
                .flatMap(before -> before.hosts().stream())
                .filter(host -> host.runsTasks() && !staying.contains(host.address()))
                .toList();
    }

    private void print(Chosen chosen, List<String> hosts, List<String> found) {
        OpenedBackup backup = chosen.backup();
        Instant time = backup.time()
                .orElseGet(() -> Instant.ofEpochMilli(
                        context().folder().resolve(chosen.name()).toFile().lastModified()))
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
