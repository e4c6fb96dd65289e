package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Nodes;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts and restarts agents: stopped ones in parallel, running ones one after the other. If an agent fails, the others
 * continue, unless it fails with a new configuration or during a change of the release.
 */
final class AgentRestarts {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Rollout.Setting setting;
    private final StepRunner work;
    private final Function<List<Node>, Map<Node, List<Step>>> planner;

    /** @param planner plans the steps again */
    AgentRestarts(Rollout.Setting setting, StepRunner work, Function<List<Node>, Map<Node, List<Step>>> planner) {
        this.setting = setting;
        this.work = work;
        this.planner = planner;
    }

    /** @throws RolloutException if an agent failed and the remaining ones are not changed */
    void run(Map<Node, List<Step>> made) {
        run(made, false);
    }

    /** Restarts running agents in parallel too: with their present settings they have no master anyway. */
    void runTogether(Map<Node, List<Step>> made) {
        run(made, true);
    }

    private void run(Map<Node, List<Step>> made, boolean together) {
        boolean changed = admission(made)
                .map(admission -> admission.stopRemoved(agents(made.keySet()), work::fail))
                .orElse(false);
        Map<Node, List<Step>> plan = changed ? planner.apply(List.copyOf(made.keySet())) : made;
        List<Node> agents = agents(plan.keySet());
        List<Node> running = agents.stream()
                .filter(node -> !together && Restart.isDue(Objects.requireNonNull(plan.get(node)), "agent"))
                .toList();
        List<Node> others =
                agents.stream().filter(node -> !running.contains(node)).toList();
        Map<Node, Step> tokens = tokens(plan, agents);
        StepRunner.Choice starting = (node, steps) -> Stream.concat(
                        Optional.ofNullable(tokens.get(node)).stream(), Restart.activating(steps, "").stream())
                .toList();
        work.on(others, starting, plan, "agent started");
        Restart restart = new Restart(setting, work, "agent", plan);
        for (Node agent : running) {
            tellMasters(plan.keySet(), agent, Nodes::announceRestart);
            if (restart.of(agent, starting, () -> registered(plan.keySet(), List.of(agent))) && work.hasFailed(agent)) {
                missingAfterWait(plan.keySet(), List.of(agent)); // it runs with its previous configuration
            }
            tellMasters(plan.keySet(), agent, Nodes::endRestart);
            // A change of the release can change the configuration too, which then need not be the cause.
            if (work.hasFailed(agent) && setting.stopAtFirst()) {
                throw new RolloutException(
                        "agent " + agent.address() + " failed, so the remaining agents were not changed: "
                                + work.failures().get(agent.spec())
                                + "\n"
                                + "Fix the cause and run the command again, or go back with 'slipway install"
                                + " rollback'.");
            }
            if (work.hasFailed(agent) && restart.isReconfigured(agent)) {
                throw new RolloutException("agent " + agent.address()
                        + " does not start with its new configuration, so the remaining agents keep theirs: "
                        + work.failures().get(agent.spec()) + ", then run the command again.");
            }
        }
        registered(plan.keySet(), others);
    }

    /**
     * A failed start and one with the previous configuration can take longer than an agent may be silent. The leader
     * would then replace its tasks. The restart goes on if no master takes the call, because it may be what repairs
     * the cluster.
     */
    private void tellMasters(Collection<Node> nodes, Node agent, BiConsumer<Nodes, String> call) {
        try {
            Nodes known = setting.cluster().at(master(nodes)).nodes();
            known.all().stream()
                    .filter(one -> one.hostname().equals(agent.address()))
                    .findFirst()
                    .ifPresent(one -> call.accept(known, one.id()));
        } catch (ClientException | HostException e) {
            CredentialsException.rethrow(e);
            setting.state().log(agent.spec().address(), "the masters were not told of the restart: " + e.getMessage());
        }
    }

    private static Node master(Collection<Node> nodes) {
        return nodes.stream().filter(node -> node.spec().isMaster()).findFirst().orElseThrow();
    }

    private List<Node> agents(Collection<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.spec().runsTasks() && !work.hasFailed(node))
                .toList();
    }

    /** With TLS: the join tokens for agents that are started without a certificate. */
    private Map<Node, Step> tokens(Map<Node, List<Step>> plan, List<Node> agents) {
        List<Node> started = agents.stream()
                .filter(node -> !Restart.activating(Objects.requireNonNull(plan.get(node)), "")
                        .isEmpty())
                .toList();
        return started.isEmpty()
                ? Map.of()
                : admission(plan)
                        .map(admission ->
                                admission.tokens(started, setting.clock().now(), work::fail))
                        .orElse(Map.of());
    }

    /** Empty without TLS. */
    private Optional<AgentAdmission> admission(Map<Node, List<Step>> plan) {
        return plan.keySet().stream()
                .filter(node -> setting.secured() && node.spec().isMaster())
                .findFirst()
                .map(master ->
                        new AgentAdmission(setting.fleet(), setting.cluster().at(master), setting.clock()));
    }

    /** Waits until agents have registered; others are marked as failed. */
    private void registered(Collection<Node> nodes, List<Node> agents) {
        List<Node> awaited =
                agents.stream().filter(node -> !work.hasFailed(node)).toList();
        missingAfterWait(nodes, awaited)
                .forEach(node -> work.fail(
                        node.spec(),
                        "the agent is running but not registered",
                        "see 'journalctl -u slipway-agent' there"));
    }

    /** Waits until agents have registered, and returns those that have not. */
    private List<Node> missingAfterWait(Collection<Node> nodes, List<Node> awaited) {
        Node master = master(nodes);
        List<Node> missing = new ArrayList<>(awaited);
        try {
            Poller.until(setting.clock(), LIMIT, "agents to register", () -> {
                List<Node> now = Agents.missing(setting.cluster().at(master), awaited);
                missing.clear();
                missing.addAll(now);
                return missing.stream().findFirst().map(node -> node.address() + " is not registered");
            });
            return List.of();
        } catch (RolloutException e) {
            return List.copyOf(missing);
        }
    }
}
