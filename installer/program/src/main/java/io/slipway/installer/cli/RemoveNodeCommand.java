package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.FinishLimit;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.machines.JoinedMachines;
import io.slipway.installer.rollout.NodeRemoval;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes agents from the running cluster. */
@Command(
        name = "remove-node",
        description = {
            "Removes agents from the running cluster after their tasks have been moved.",
            "Everything that the installer has put on their hosts is removed. Remove the agents from"
                    + " cluster.yaml afterwards. An agent with volumes is refused: move them first."
        },
        footer = {
            "%nExamples:",
            "  slipway install remove-node 10.0.0.13",
            "  slipway install remove-node 10.0.0.13 --dry-run    check whether it has volumes",
            "  slipway install remove-node 10.0.0.13 --gone       the machine is permanently lost"
        })
final class RemoveNodeCommand extends HostsCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "HOST",
            description = "Hosts, named as in cluster.yaml, or addresses of joined machines.")
    private List<String> names = List.of();

    @Option(
            names = "--drain-limit",
            paramLabel = "MINUTES",
            defaultValue = "10",
            description = "Maximum time for moving the tasks. After that the command stops and the host stays."
                    + " Default: ${DEFAULT-VALUE}.")
    private int drainMinutes = 10;

    @Mixin
    private final FinishLimit finishLimit = new FinishLimit();

    @Option(names = "--gone", description = "The machine no longer exists: do not connect to it.")
    private boolean gone;

    @Option(
            names = "--delete-volumes",
            description =
                    "Also remove agents with volumes. Their data is lost, and their instances start empty elsewhere.")
    private boolean deleteVolumes;

    @Option(names = "--dry-run", description = "Check and show what would be done, without changing anything.")
    private boolean dryRun;

    RemoveNodeCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            Set<String> joined = joined(session);
            List<HostSpec> hosts = names.stream()
                    .map(name -> joined.contains(name)
                            ? HostSpec.of(name, Role.AGENT)
                            : session.named(List.of(name)).get(0))
                    .toList();
            for (HostSpec host : hosts) {
                if (host.isMaster()) {
                    throw CommandException.usage(
                            host.address() + " is a master; replace it with 'slipway install replace-master'");
                }
                if (Session.masters(session.state()).contains(host.address())) {
                    session.checkMasters(); // only cluster.yaml says that it is no longer one
                }
            }
            NodeRemoval removal = new NodeRemoval(
                    new NodeRemoval.Setting(
                            session.fleet(),
                            session.inventory(),
                            session.state(),
                            session.cluster(),
                            context().clock(),
                            Duration.ofMinutes(drainMinutes),
                            finishLimit.value(),
                            deleteVolumes,
                            terminal()::note),
                    joined);
            List<String> losses = removal.check(hosts, gone);
            if (dryRun) {
                preview(removal, gone ? List.of() : hosts, losses);
                return;
            }
            for (String loss : losses) {
                terminal().note("warning: data is given up, because " + loss);
                session.state().journal("remove-node gives up data, because " + loss);
            }
            if (gone) {
                forget(removal, hosts);
            } else {
                hosts.forEach(removal::remove);
            }
            terminal().line("Removed " + String.join(", ", names) + "." + next(joined));
            if (!losses.isEmpty() && !deleteVolumes) {
                terminal()
                        .note("The users of lost volumes wait for 'slipway backup"
                                + " volume restore --lost', or 'slipway volume remove'.");
            }
        }
    }

    private void preview(NodeRemoval removal, List<HostSpec> drained, List<String> losses) {
        losses.forEach(terminal()::line);
        for (HostSpec host : drained) {
            FinishLimit.lines(finishLimit.preview(removal.finishing(host), null))
                    .forEach(line -> terminal().line(host.address() + "  " + line));
        }
        terminal()
                .line("Would remove " + String.join(", ", names)
                        + (losses.isEmpty() ? "; no volumes were found." : ", and give up these volumes."));
    }

    /** Those of the names that are not in cluster.yaml, but joined with a reusable token. */
    private Set<String> joined(Session session) {
        List<String> others = names.stream()
                .filter(name -> session.inventory().hosts().stream()
                        .noneMatch(host -> host.address().equals(name)))
                .toList();
        JoinedMachines machines = others.isEmpty() ? JoinedMachines.NONE : session.joined();
        return others.stream().filter(machines::has).collect(Collectors.toCollection(TreeSet::new));
    }

    private String next(Set<String> joined) {
        return (joined.containsAll(names) ? "" : " Now remove them from cluster.yaml.")
                + (joined.isEmpty() || gone
                        ? ""
                        : " The files stay on " + String.join(", ", joined) + ": delete the machine.");
    }

    /** An agent that the masters do not know does not stop the removal of the others. */
    private static void forget(NodeRemoval removal, List<HostSpec> hosts) {
        List<String> obstacles =
                hosts.stream().map(removal::forget).flatMap(Optional::stream).toList();
        if (!obstacles.isEmpty()) {
            throw new CommandException(String.join("\n", obstacles));
        }
    }
}
