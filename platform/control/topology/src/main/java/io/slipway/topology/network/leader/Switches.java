package io.slipway.topology.network.leader;

import io.slipway.client.Network;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ApiError;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Outside;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the settings in steps that lose no connection, and takes back what does not work. For one thread; blocks.
 */
record Switches(Survey survey, ClusterNetwork network) {
    private static final int SHOWN = 10;

    /**
     * Returns warnings about agents that lag behind.
     *
     * @throws ApiError if the change is refused
     */
    List<String> apply(NetworkChange change) {
        NetworkSettings before = network.settings();
        NetworkSettings next = change.applyTo(before, before.mtu());
        Optional<Outside> outside = change.outside(before);
        check(before, next, change.body().force());
        checkPorts(before, next.with(outside), change);
        List<AgentInfo> agents = survey.agents();
        if (next.containers() && !next.with(true, before.teams()).equals(before)) {
            connect(change, before, agents);
        }
        if (next.teams() == TeamMode.CLOSED
                && before.teams() != TeamMode.CLOSED
                && !change.body().force()) {
            refuseToCut("teams", agents, one -> concernsTeams(one, before));
        }
        Outside ports = next.with(outside).ports();
        if (ports.mode() == TeamMode.CLOSED
                && before.ports().mode() != TeamMode.CLOSED
                && !change.body().force()) {
            refuseToCut(
                    "ports",
                    agents,
                    one -> one.from().equals(Share.OUTSIDE)
                            && !ports.opens(one.port())
                            && (next.teams() != TeamMode.CLOSED
                                    || network.plan().teamOf(one.to()) == 0));
        }
        // All senders must name their team while any receiver asks for it.
        if (Math.abs(next.teams().compareTo(before.teams())) > 1) {
            network.change(state -> state.with(state.settings().with(true, TeamMode.REPORT)))
                    .join();
            var _ = survey.awaitPlan(agents);
        }
        network.change(state -> state.with(
                        state.settings().with(next.containers(), next.teams()).with(outside)))
                .join();
        if (network.peers().isEmpty()) {
            return List.of();
        }
        List<String> lagging = Survey.Lag.lines(survey.awaitPlan(agents));
        if (!next.containers()
                && lagging.isEmpty()
                && network.cluster().view().join().awaited().isEmpty()) {
            Upkeep.removeIfUnused(network, survey.ask(agents, next, false, false));
            return Survey.Lag.lines(survey.awaitPlan(agents));
        }
        return lagging;
    }

    /** An undeclared port shows no path, so it may be a team's, unless closed ports refuse it already. */
    private boolean concernsTeams(Network.Refused one, NetworkSettings before) {
        return !one.from().equals(Share.OUTSIDE)
                || network.plan().teamOf(one.to()) != 0
                || (Cidr.isAddress(one.to()) && before.ports().mode() != TeamMode.CLOSED);
    }

    private void refuseToCut(String what, List<AgentInfo> agents, Predicate<Network.Refused> cut) {
        refuseIfAny(
                what + " stay open, because not all agents are ready; --force closes them anyway",
                faults(agents, survey.awaitPlan(agents)));
        refuseIfAny(
                what + " stay open, because these connections would be refused; share the services, or use --force",
                new Explanations(survey, Sight.ALL)
                        .refusals().refusals().stream()
                                .filter(cut)
                                .map(one -> (one.from().equals(Share.OUTSIDE) ? one.source() : one.from()) + " to "
                                        + one.to() + " at port " + one.port())
                                .distinct()
                                .toList());
    }

    private static void checkPorts(NetworkSettings before, NetworkSettings next, NetworkChange change) {
        refuseIf(
                !next.containers() && change.body().ports().map(TeamMode::of).orElse(TeamMode.OPEN) != TeamMode.OPEN,
                "that needs the container network; run 'slipway network on' first");
        refuseIf(
                next.ports().mode() == TeamMode.CLOSED
                        && before.ports().mode() == TeamMode.OPEN
                        && !change.body().force(),
                "nobody knows yet who would be cut off; run 'slipway"
                        + " network watch --ports', and later 'slipway network refused'");
    }

    private void check(NetworkSettings before, NetworkSettings next, boolean force) {
        refuseIf(
                !next.containers() && !next.equals(before.with(false, TeamMode.OPEN)),
                "that needs the container network; run 'slipway network on' first");
        refuseIf(
                next.teams().compareTo(before.teams()) > 0 && !network.cluster().confines(),
                "teams can only be closed with logins and enforced policies; see 'slipway policy enforce'");
        refuseIf(
                next.teams() == TeamMode.CLOSED && before.teams() == TeamMode.OPEN && !force,
                "nobody knows yet what would be refused; run 'slipway"
                        + " network watch', and later 'slipway network refused'");
        refuseIf(
                !next.range().equals(before.range()) && !network.peers().isEmpty(),
                "the range " + before.range()
                        + " is in use; run 'slipway network off', and restart the apps that have an address");
        if (before.containers() && !next.containers() && !force) {
            refuseIfAny(
                    "the network stays on, because the next tasks of these apps could not be"
                            + " reached without it. Use --force, and then deploy their Compose files again",
                    network.dependentApps());
        }
    }

    /** The tunnel is set up and tried before any container depends on it. */
    private void connect(NetworkChange change, NetworkSettings before, List<AgentInfo> agents) {
        boolean fresh = network.peers().isEmpty();
        NetworkSettings asked = change.applyTo(before, before.mtu());
        boolean encrypts = !fresh
                && asked.wireguard()
                && !before.wireguard()
                && !change.body().force();
        List<Survey.Answer> answers = survey.askTwice(agents, asked, encrypts);
        refuseIfAny(
                "nothing was changed, because these agents cannot have this network",
                answers.stream()
                        .filter(one -> !change.body().force() || one.report().isPresent() || one.unable())
                        .flatMap(one -> one.obstacles().stream().map(why -> one.host() + ": " + why))
                        .toList());
        if (encrypts) {
            refuseIfAny(
                    "nothing was changed, because WireGuard would carry no packets; --force skips this check",
                    problems(answers));
        }
        int least = answers.stream()
                .flatMap(one -> one.report().stream())
                .mapToInt(NodeReport::mtu)
                .min()
                .orElse(before.mtu());
        NetworkSettings next = change.applyTo(before, fresh ? least : before.mtu());
        refuseIf(
                next.mtu() > least,
                "the MTU " + next.mtu() + " is above that of an agent's network card; use --mtu " + least);
        refuseIfAny(
                "the range " + next.range() + " has addresses of nodes; choose another one with --range",
                Stream.concat(
                                network.plan().masters().stream(),
                                answers.stream().map(Survey.Answer::address))
                        .filter(next.range()::contains)
                        .distinct()
                        .toList());
        network.change(state -> Survey.admitted(state.with(next.with(before.containers(), before.teams())), answers))
                .join();
        List<Survey.Lag> lags = survey.awaitPlan(agents);
        List<String> faults = faults(agents, lags);
        if (!faults.isEmpty() && !change.body().force()) {
            if (!before.containers()
                    && !lags.isEmpty()
                    && lags.stream().allMatch(Survey.Lag::busy)
                    && answers.stream()
                            .flatMap(one -> one.report().stream())
                            .allMatch(report -> report.containers() == 0)) {
                // Nothing uses the tunnel. If it were taken back, a slow agent would begin anew at each attempt.
                refuseIfAny("the network is still off, because agents are setting it up; repeat the command", faults);
            }
            network.change(state -> fresh ? state.with(before).withPeers(Stream.empty()) : state.with(before))
                    .join();
            refuseIfAny("the change was taken back, because the network does not work with it", faults);
        }
    }

    private List<String> faults(List<AgentInfo> agents, List<Survey.Lag> lags) {
        return !lags.isEmpty() ? Survey.Lag.lines(lags) : problems(survey.ask(agents, network.settings(), true, false));
    }

    private List<String> problems(List<Survey.Answer> answers) {
        return survey.problems(answers).entrySet().stream()
                .flatMap(node -> node.getValue().stream().map(why -> node.getKey() + ": " + why))
                .toList();
    }

    private static void refuseIf(boolean refused, String why) {
        if (refused) {
            throw new ApiError(409, why);
        }
    }

    private static void refuseIfAny(String why, List<String> details) {
        refuseIf(
                !details.isEmpty(),
                why + ":"
                        + details.stream()
                                .limit(SHOWN)
                                .map(line -> "\n  " + line)
                                .collect(Collectors.joining())
                        + (details.size() > SHOWN ? "\n  and " + (details.size() - SHOWN) + " more" : ""));
    }
}
