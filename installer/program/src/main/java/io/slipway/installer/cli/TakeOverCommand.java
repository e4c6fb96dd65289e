package io.slipway.installer.cli;

import io.slipway.backups.file.InstallerFiles;
import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.RecoveredYaml;
import io.slipway.installer.steps.Ownership;
import io.slipway.installer.steps.RestoreSteps;
import io.slipway.installer.team.Generation;
import io.slipway.installer.team.SharedState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Brings the installer's state of a running cluster into this folder. */
@Command(
        name = "take-over",
        description = {
            "Fetches the installer's state of a running cluster, to manage it from this folder.",
            "It needs SSH and the key of the backups. An empty folder also needs a backup, which names the "
                    + "masters. Files that it replaces are kept. No daemon is changed."
        },
        footer = {
            "%nExamples:",
            "  slipway install take-over --from /mnt/backups --key-file backup.key --ssh-user ann",
            "  slipway install take-over --key-file backup.key    with cluster.yaml, or in a stale folder"
        })
final class TakeOverCommand extends RecoveryCommand {
    @Option(
            names = "--keep-own",
            description = "Fetch nothing, and declare this folder up to date, because the newer copy is lost.")
    private boolean keepOwn;

    TakeOverCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        boolean described = local() || Files.exists(path());
        if (!keepOwn && key().isEmpty()) {
            throw CommandException.usage(
                    "the installer's state is encrypted; name the key of the backups in --key-file");
        }
        if (namesBackup() || !described) {
            recoverFolder(chooseBackup(Optional.empty()).backup(), described);
        }
        adaptClusterFile(true);
        Optional<Generation> taken = fetch();
        adaptClusterFile(true);
        try (Session session = session()) {
            session.releases().restoring(session.recoveredRelease());
            taken.ifPresent(session.shared()::accept);
            if (keepOwn) {
                session.beginChanges();
            }
            String cluster = session.state().clusterId().orElseThrow();
            if (json()) {
                terminal()
                        .json(Json.object()
                                .with("cluster", cluster)
                                .with(
                                        "generation",
                                        taken.map(Generation::number).orElse(0L)));
            } else {
                terminal()
                        .line("This folder now manages " + cluster
                                + taken.map(one -> ", from " + one).orElse("")
                                + ". Check it with 'slipway install plan'.");
            }
        }
    }

    /** Returns the generation of the masters. */
    private Optional<Generation> fetch() {
        try (Session session = session()) {
            boolean hasState = session.state().clusterId().isPresent();
            session.shared().join(installedCluster(session));
            Optional<Generation> latest = session.shared().latest();
            Optional<SharedState.Sealed> copy =
                    keepOwn ? Optional.empty() : session.shared().fetch();
            if (copy.isEmpty()
                    && (!hasState || (!keepOwn && session.shared().staleness().isPresent()))) {
                throw new CommandException(
                        "the masters have no copy of the installer's state. Copy the folder of the last run, or run"
                                + " 'slipway install backup' there. If it is lost, use"
                                + " an older folder or a backup, with --keep-own.");
            }
            if (latest.isEmpty() || !hasState || session.shared().staleness().isPresent()) {
                copy.ifPresent(files -> replace(session, files, latest));
            }
            return latest;
        }
    }

    private static String installedCluster(Session session) {
        Inventory inventory = session.inventory();
        Collection<Outcome<String>> found = session.fleet()
                .onAll(
                        inventory.masters(),
                        (spec, host) -> new RestoreSteps(host, inventory.ssh().commandTimeout())
                                .survey()
                                .cluster())
                .values();
        Ownership ownership = Ownership.of(inventory.clusterName(), session.state());
        return found.stream()
                .flatMap(outcome -> outcome.value().stream())
                .filter(id -> session.state().clusterId().map(id::equals).orElseGet(() -> ownership.hasSameName(id)))
                .findFirst()
                .orElseThrow(() -> found.stream()
                        .<RuntimeException>flatMap(outcome -> outcome.failure().stream())
                        .findFirst()
                        .orElseGet(() -> new CommandException(
                                "no master in cluster.yaml has the cluster '" + inventory.clusterName()
                                        + "'. Correct the file; if the masters are"
                                        + " lost, use 'slipway install restore'.")));
    }

    private void replace(Session session, SharedState.Sealed copy, Optional<Generation> latest) {
        Map<String, byte[]> files = new TreeMap<>(
                InstallerFiles.open(copy.files(), key().orElseThrow()).files());
        files.computeIfPresent(
                InstallerFiles.CLUSTER_YAML,
                (name, yaml) -> new RecoveredYaml(new String(yaml, StandardCharsets.UTF_8))
                        .withPersonalOf(ClusterFile.text(path()))
                        .text()
                        .getBytes(StandardCharsets.UTF_8));
        Path aside = session.state()
                .path()
                .resolve("backups/before-take-over-" + context().clock().now().toEpochMilli());
        List<String> replaced = session.backedUpFiles().replaceBy(new InstallerFiles(files), aside);
        if (!replaced.isEmpty()) {
            terminal().note("replaced " + String.join(", ", replaced) + "; the old files are in " + aside);
        }
        latest.filter(one -> !one.equals(copy.generation()))
                .ifPresent(one -> terminal()
                        .note("warning: the run of " + one
                                + " did not end, so these are the files from before it; repeat its command"));
    }
}
