package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.DataGuard;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.machines.JoinedMachines;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.rollout.MasterHistory;
import io.slipway.installer.steps.Ownership;
import io.slipway.installer.steps.Removal;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Uninstalls the cluster. */
@Command(
        name = "uninstall",
        description = {
            "Uninstalls the cluster, including tasks and data.",
            "Everything that the installer has put on the hosts is removed, also on hosts that are no"
                    + " longer masters. The installer's own files are removed last."
        },
        footer = {
            "%nExit codes: 0 everything was removed, 1 a host was unreachable or something is left: run it again.",
            "%nExamples:",
            "  slipway install uninstall",
            "  slipway install uninstall --yes    without confirmation"
        })
final class UninstallCommand extends HostsCommand {
    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    UninstallCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            String name = session.inventory().clusterName();
            listData(session);
            JoinedMachines joined = session.joined();
            joined.sentence("not reached by SSH: the masters stop the tasks, but the files stay.")
                    .ifPresent(terminal()::note);
            if (!yes) {
                confirm(name);
            }
            dismiss(session, joined);
            List<HostSpec> lost = formerMasters(session, true);
            List<HostSpec> hosts = Stream.of(session.inventory().hosts(), formerMasters(session, false), lost)
                    .flatMap(List::stream)
                    .toList();
            Ownership owner = Ownership.of(name, session.state());
            Map<HostSpec, Outcome<Boolean>> outcomes = session.fleet().onAll(hosts, (spec, host) -> {
                boolean there =
                        Removal.from(host, owner, "", session.inventory().ssh().commandTimeout());
                Probes.end(host, name);
                session.state().log(spec.address(), there ? "removed everything" : "nothing to remove");
                terminal().note(spec.address() + (there ? "  removed" : "  nothing was there"));
                return there;
            });
            outcomes.forEach((spec, outcome) -> outcome.failure()
                    .ifPresent(failure ->
                            terminal().note(spec.address() + "  " + failure.found() + "; " + failure.remedy())));
            long failed = outcomes.entrySet().stream()
                    .filter(entry -> !entry.getValue().ok() && !lost.contains(entry.getKey()))
                    .count();
            if (failed > 0) {
                throw new CommandException(failed + " of " + Format.count(hosts.size(), "host")
                        + " could not be cleaned up completely. Fix the cause, then run the command again.");
            }
            session.state().forget();
            terminal()
                    .line("Removed cluster " + name + " from "
                            + Format.count(
                                    outcomes.values().stream()
                                            .filter(Outcome::ok)
                                            .count(),
                                    "host") + ".");
            joined.sentence("left: delete such machines, and the templates that start them.")
                    .ifPresent(terminal()::line);
        }
    }

    /** While there are masters to do it. An agent that is marked as gone stops its tasks. */
    private void dismiss(Session session, JoinedMachines joined) {
        if (joined.equals(JoinedMachines.NONE)) {
            return;
        }
        try {
            SlipwayClient client =
                    session.cluster().answering(session.inventory().masters());
            joined.tokens().forEach(token -> client.joinTokens().revoke(token.id()));
            client.nodes().all().stream()
                    .filter(node -> joined.has(node.hostname()))
                    .forEach(node -> client.nodes().remove(node.id()));
        } catch (HostException | ClientException e) {
            terminal().note("warning: tasks may keep running on the joined machines: " + e.getMessage());
        }
    }

    /**
     * Former masters that are no longer in cluster.yaml.
     *
     * @param gone true for those whose machine was lost and need not respond, false for the others
     */
    private static List<HostSpec> formerMasters(Session session, boolean gone) {
        return new MasterHistory(session.state())
                .former().stream()
                        .filter(former -> former.gone() == gone)
                        .map(MasterHistory.Former::host)
                        .filter(host -> session.inventory().hosts().stream()
                                .noneMatch(known -> known.address().equals(host.address())))
                        .toList();
    }

    private void confirm(String name) {
        String answer = context()
                .questions()
                .ask("All tasks and data of the cluster will be deleted. Type its name, " + name + ", to continue", "")
                .orElse("");
        if (!answer.equals(name)) {
            throw CommandException.usage("nothing was removed; type the name of the cluster, or use --yes");
        }
    }

    /** A cluster that does not answer can still be uninstalled. */
    private void listData(Session session) {
        try {
            DataGuard guard = new DataGuard(
                    session.cluster().answering(session.inventory().masters()),
                    context().clock().now(),
                    terminal()::note);
            guard.deleting(guard.volumes("/").stream()
                    .filter(one -> one.engine().isEmpty())
                    .toList());
        } catch (RuntimeException e) {
            terminal().note("The volumes are not listed, because no master answers.");
        }
    }
}
