package io.slipway.topology.network.leader;

import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Failures;
import io.slipway.topology.network.plan.TeamMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits new agents, forgets removed ones, and finds lasting faults. Thread-safe; its rounds run on the worker. */
final class Upkeep {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final Duration NEWCOMERS = Duration.ofSeconds(1);
    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-network", "Slipway Container Network", "Connects containers across nodes, and closes teams");

    private final Survey survey;
    private final ClusterNetwork network;
    private final Executor worker;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile List<Problem> problems = List.of();

    // Guarded by busy.
    private final Set<String> asked = new HashSet<>();
    private Map<String, List<String>> suspects = Map.of();
    private long lastRound;
    private long lastAsked;

    Upkeep(Survey survey, Executor worker) {
        this.survey = survey;
        this.network = survey.network();
        this.worker = worker;
        this.lastRound = survey.clock().nanoTime();
        this.lastAsked = lastRound - NEWCOMERS.toNanos();
    }

    /** Starts what is due. */
    void tick() {
        if (!network.cluster().leads()
                || (network.peers().isEmpty() && !network.settings().containers())) {
            problems = List.of();
        } else if (busy.compareAndSet(false, true)) {
            CompletableFuture<?> unused = CompletableFuture.completedFuture(
                            survey.clock().nanoTime())
                    .thenAcceptAsync(this::work, worker)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.info(
                                    "cannot check the container network; retrying: {}",
                                    Failures.cause(failure).toString());
                        }
                        busy.set(false);
                    });
        }
    }

    private void work(long now) {
        if (now - lastRound >= ROUND.toNanos()) {
            lastRound = now;
            round();
        } else if (now - lastAsked >= NEWCOMERS.toNanos()
                && network.cluster().zone().agents().stream().anyMatch(agent -> !asked.contains(agent.id()))) {
            lastAsked = now;
            admit(survey.ask(
                    survey.agents().stream()
                            .filter(agent -> !asked.contains(String.valueOf(agent.id())))
                            .toList(),
                    network.settings(),
                    false,
                    false));
        }
    }

    private void admit(List<Survey.Answer> answers) {
        network.change(state -> state.settings().containers() || !state.peers().isEmpty()
                        ? Survey.admitted(state, answers)
                        : state)
                .join();
        answers.stream()
                .filter(one -> !one.address().isEmpty() && (one.report().isPresent() || one.unable()))
                .forEach(one -> asked.add(String.valueOf(one.agent().id())));
    }

    private void round() {
        MasterView view = network.cluster().view().join();
        Set<String> known = Stream.of(
                        view.agents().stream().map(AgentView::info),
                        view.awaited().values().stream(),
                        view.unreachable().stream().map(lost -> lost.info()))
                .flatMap(some -> some)
                .map(AgentInfo::hostname)
                .collect(Collectors.toSet());
        network.change(state ->
                        state.withPeers(state.peers().values().stream().filter(peer -> known.contains(peer.host()))))
                .join();
        List<Survey.Answer> answers = survey.ask(survey.agents(), network.settings(), true, false);
        asked.clear();
        admit(answers);
        if (view.awaited().isEmpty()) {
            removeIfUnused(network, answers);
        }
        // An agent that is down has a problem of its own.
        Map<String, List<String>> found = survey.problems(answers.stream()
                .filter(one -> one.report().isPresent() || one.unable())
                .toList());
        found.values().removeIf(List::isEmpty);
        Set<String> ofPeers = answers.stream()
                .flatMap(one -> one.report().stream())
                .flatMap(report -> report.silent().values().stream())
                .collect(Collectors.toSet());
        problems = confirmed(suspects, found, ofPeers).entrySet().stream()
                .map(one -> Problem.critical(
                        "network-broken",
                        one.getKey(),
                        "the container network does not work there: " + one.getValue(),
                        "slipway network status"))
                .toList();
        suspects = found;
    }

    /**
     * The first fault of each host that had one in the round before too. A silent peer only counts if it was the same
     * one: hosts that restart one after the other are each silent for a moment.
     */
    static Map<String, String> confirmed(
            Map<String, List<String>> before, Map<String, List<String>> found, Set<String> ofPeers) {
        Map<String, String> confirmed = new TreeMap<>();
        before.forEach((host, earlier) -> found.getOrDefault(host, List.of()).stream()
                .filter(fault -> earlier.contains(fault) || !ofPeers.contains(fault))
                .findFirst()
                .ifPresent(fault -> confirmed.put(host, fault)));
        return confirmed;
    }

    /** After the network was switched off, the tunnel stays until the last container has left it. */
    static void removeIfUnused(ClusterNetwork network, List<Survey.Answer> answers) {
        if (answers.stream()
                .allMatch(one -> one.report()
                        .map(report ->
                                report.containers() == 0 && report.version().equals(network.version()))
                        .orElse(one.unable()))) {
            network.change(state -> state.settings().containers() ? state : state.withPeers(Stream.empty()))
                    .join();
        }
    }

    UnitHealth health() {
        List<Problem> all = new ArrayList<>(problems);
        if (network.settings().teams() == TeamMode.CLOSED
                && network.cluster().leads()
                && !network.cluster().confines()) {
            all.add(Problem.critical(
                    "network-broken",
                    "teams",
                    "teams are closed, but policies are not enforced, so new processes of developers reach all teams",
                    "slipway policy enforce"));
        }
        return UNIT.well(
                        network.settings().containers()
                                ? "has " + network.peers().size() + " agents; teams: "
                                        + network.settings().teams().word()
                                : "switched off")
                .withProblems(all);
    }
}
