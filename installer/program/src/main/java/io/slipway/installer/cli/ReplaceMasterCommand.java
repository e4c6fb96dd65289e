package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.MasterSubstitution;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.MasterHistory;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.NodeRemoval;
import io.slipway.installer.rollout.Rollout;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces a master of the running cluster. */
@Command(
        name = "replace-master",
        description = {
            "Replaces a master while the cluster is running.",
            "The new master is installed, copies the state of the cluster from the others, and takes the"
                    + " place of the old one. The old master is removed from its host; an agent on that host stays."
                    + " cluster.yaml and the settings of all masters and agents are updated. If it was interrupted,"
                    + " run it again to continue."
        },
        footer = {
            "%nExit codes: 0 done, 1 failed, 2 these hosts cannot be replaced.",
            "%nExamples:",
            "  slipway install replace-master 10.0.0.2 10.0.0.4            10.0.0.4 becomes a master, 10.0.0.2 leaves",
            "  slipway install replace-master 10.0.0.2 10.0.0.4 --gone     10.0.0.2 is permanently lost",
            "  slipway install replace-master 10.0.0.2 10.0.0.2            10.0.0.2 lost its disk or was reinstalled",
            "  slipway install replace-master 10.0.0.2 10.0.0.4 --dry-run  show what would be done"
        })
final class ReplaceMasterCommand extends HostsCommand {
    @Parameters(index = "0", paramLabel = "OLD", description = "Master to replace, named as in cluster.yaml.")
    private String old = "";

    @Parameters(index = "1", paramLabel = "NEW", description = "Name or address of the host that becomes a master.")
    private String fresh = "";

    @Option(names = "--gone", description = "The old machine no longer exists: do not connect to it.")
    private boolean gone;

    @Option(names = "--dry-run", description = "Show what would be done, without changing anything.")
    private boolean dryRun;

    ReplaceMasterCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        if (local()) {
            throw CommandException.usage("the cluster only consists of this machine, so there is no other master");
        }
        if (gone && old.equals(fresh)) {
            throw CommandException.usage(
                    "a machine that no longer exists cannot join again: remove --gone, or specify another host");
        }
        ClusterFile before = clusterFile();
        String text = ClusterFile.text(before.path());
        String changed = changed(before, text);
        ClusterFile after = new ClusterFile(before.path(), InventoryReader.read(changed));
        try (Session session = session(after)) {
            HostSpec leaving = leaving(before);
            MasterReplacement replacement = replacement(session, leaving);
            if (dryRun) {
                replacement.check();
                show(session, !changed.equals(text));
                return;
            }
            preflight(session);
            replacement.check();
            if (!changed.equals(text)) {
                if (!ClusterFile.text(before.path()).equals(text)) {
                    throw new CommandException(before.path()
                            + " was changed in the meantime, and nothing was done; run the command again");
                }
                WholeFile.writeText(before.path(), changed);
                terminal().note("masters in " + before.path() + ": replaced " + old + " with " + fresh);
            }
            replace(session, replacement, leaving);
        }
    }

    private void replace(Session session, MasterReplacement replacement, HostSpec leaving) {
        ReleaseArchive release = session.releases().expected();
        HostSpec joining = session.named(List.of(fresh)).get(0);
        Node node = session.replacing(release).join(joining, replacement::begin);
        replacement.exchange(node);
        session.saveMasters();
        replacement.removeOld();
        if (gone && leaving.runsTasks()) {
            forget(session, leaving);
        }
        List<HostSpec> nonMembers = replacement.nonMembers();
        if (nonMembers.isEmpty()) {
            deploy(session, release);
        }
        if (!replacement.isSelfReplacement()) {
            session.joined().afterNewMasters().forEach(session::note);
        }
        terminal()
                .line("Master " + fresh
                        + (replacement.isSelfReplacement() ? " has joined again." : " has replaced " + old + "."));
        nonMembers.forEach(host -> terminal()
                .line("Master " + host + " has not joined yet: slipway install replace-master " + host + " " + host));
    }

    private MasterReplacement replacement(Session session, HostSpec leaving) {
        return new MasterReplacement(
                session.running(), leaving, session.named(List.of(fresh)).get(0), gone);
    }

    /** The lost machine was also an agent. */
    private void forget(Session session, HostSpec leaving) {
        new NodeRemoval(new NodeRemoval.Setting(
                        session.fleet(),
                        session.inventory(),
                        session.state(),
                        session.cluster(),
                        context().clock(),
                        Duration.ZERO,
                        Duration.ZERO,
                        false,
                        terminal()::note))
                .forget(leaving)
                .ifPresent(terminal()::note);
    }

    /** The old master's entry in cluster.yaml, which may already have been changed. */
    private HostSpec leaving(ClusterFile before) {
        return before.reading().inventory().stream()
                .flatMap(inventory -> inventory.hosts().stream())
                .filter(host -> host.address().equals(old))
                .findFirst()
                .orElseGet(() -> HostSpec.of(old, Role.MASTER));
    }

    /** Returns cluster.yaml with the new master. The user, or an interrupted run, may already have changed it. */
    private String changed(ClusterFile before, String text) {
        Inventory inventory = before.reading()
                .inventory()
                .orElseGet(() -> before.inventory(terminal(), context().home())); // reports the errors
        StateFolder state = before.state(inventory, context().clock());
        Set<String> running = Session.masters(state);
        Set<String> named =
                inventory.masters().stream().map(HostSpec::address).collect(Collectors.toCollection(TreeSet::new));
        if (running.isEmpty()) {
            throw CommandException.usage("nothing was deployed from this folder yet; change the masters in "
                    + before.path() + ", then run 'slipway install'");
        }
        Set<String> wanted = new TreeSet<>(running);
        boolean known = wanted.remove(old);
        boolean there = !wanted.add(fresh);
        if (!known && !(there && hasBegun(state))) {
            throw CommandException.usage(old + " is not one of the masters " + String.join(", ", running)
                    + (there
                            ? "; the old master comes first: slipway install replace-master " + fresh + " " + old
                            : ""));
        }
        if (known && there) {
            throw CommandException.usage(fresh + " is already a master; the masters are " + String.join(", ", running));
        }
        if (named.equals(wanted) && !gone) {
            return text;
        }
        Set<String> other = new TreeSet<>(named);
        other.removeAll(wanted);
        if (named.size() != wanted.size() || other.size() > 1) {
            throw CommandException.usage(
                    "the masters of the cluster are " + String.join(", ", running) + ", but " + before.path() + " has "
                            + String.join(", ", named) + "; restore the list: masters are replaced one at a time");
        }
        String leaves = other.isEmpty() ? old : other.iterator().next();
        return MasterSubstitution.in(text, leaves, fresh, gone)
                .orElseThrow(() -> CommandException.usage(
                        "replace " + leaves + " with " + fresh + " under masters in " + before.path()
                                + (gone ? ", and remove it from the agents" : "") + ", then run the command again"));
    }

    /** Whether the new master joined in an interrupted run of this replacement. */
    private boolean hasBegun(StateFolder state) {
        MasterHistory history = new MasterHistory(state);
        return history.joined().contains(fresh)
                || history.former().stream()
                        .anyMatch(former -> former.host().address().equals(old));
    }

    private void show(Session session, boolean edits) {
        ReleaseArchive release = session.releases().expected();
        Rollout rollout = session.replacing(release);
        Map<Node, List<Step>> plan =
                rollout.plan(rollout.nodes(session.inventory().hosts()));
        if (edits) {
            terminal().line("cluster.yaml: masters: " + fresh + " replaces " + old);
        }
        terminal().line("Masters: " + fresh + " joins, copies the state from the others, and replaces " + old);
        terminal()
                .line(old + ": "
                        + (gone
                                ? "no longer a master; it is not contacted"
                                : "its master is stopped and removed, including data"));
        PlanCommand.print(terminal(), release, plan);
        if (!rollout.failures().isEmpty()) {
            throw new CommandException(Format.count(rollout.failures().size(), "host") + " could not be checked");
        }
    }
}
