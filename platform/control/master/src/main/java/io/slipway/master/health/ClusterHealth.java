package io.slipway.master.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HealthPage;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.master.http.MasterAccess;
import io.slipway.master.view.AgentVersions;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks every node of the cluster for its health, and gives the reason for each one that does not respond. A report is
 * cached for some seconds, so that many clients do not cause many requests to nodes. Thread-safe.
 */
public final class ClusterHealth {

    static final UnitHealth.Unit AGENT = new UnitHealth.Unit(
            "slipway-agent", "Slipway Agent", "Runs the tasks of the node and tells the master of them");

    private static final Duration CACHE_TIME = Duration.ofSeconds(5);

    /** Asking many agents takes longer, so it is done less often. */
    private static final Duration CACHE_TIME_PER_AGENT = Duration.ofMillis(5);

    static final long ANSWER_SECONDS = 5;
    private static final int ASKED_AT_ONCE = 32;
    private static final String PUBLIC_ROLE = "slave_public";
    private static final String LOOK = "ssh " + Problem.THIS_NODE + " systemctl status slipway-agent";
    private final Masters masters;
    private final MasterAccess master;
    private final Agents agents;
    private final Clock clock;
    private @Nullable Gathered last;
    private volatile Duration cacheTime = CACHE_TIME;

    /** The health of the masters, this one first. */
    @FunctionalInterface
    public interface Masters {
        /** As far as this master knows it. */
        List<NodeHealth> known();

        /** With the units that the others report. */
        default CompletableFuture<List<NodeHealth>> ask() {
            return CompletableFuture.completedFuture(known());
        }
    }

    /** Finds the handler that forwards requests to an agent. */
    @FunctionalInterface
    public interface Agents {
        /** The handler of a registered agent; empty if it cannot be reached. */
        CompletionStage<Optional<HttpHandler>> find(AgentInfo agent);
    }

    /**
     * The health of all nodes.
     *
     * @param at when it was collected
     */
    public record Report(List<NodeHealth> nodes, Instant at) {
        /** Copies the list. */
        public Report {
            nodes = List.copyOf(nodes);
        }
    }

    private record Gathered(CompletableFuture<Report> report, long atNanos) {}

    /**
     * @param masters this master first, then the others
     * @param agents forwards requests to agents
     */
    public ClusterHealth(Masters masters, MasterAccess master, Agents agents, Clock clock) {
        this.masters = masters;
        this.master = master;
        this.agents = agents;
        this.clock = clock;
    }

    Instant now() {
        return clock.now();
    }

    /** This node. */
    NodeHealth own() {
        return masters.known().get(0);
    }

    /** All nodes. */
    synchronized CompletableFuture<Report> report() {
        long now = clock.nanoTime();
        Gathered known = last;
        if (known == null || (known.report.isDone() && now - known.atNanos > cacheTime.toNanos())) {
            known = new Gathered(gather(), now);
            last = known;
        }
        return known.report;
    }

    private CompletableFuture<Report> gather() {
        Instant at = clock.now();
        return master.view()
                .thenComposeAsync(this::ask)
                .exceptionally(notLeading -> masters.known()) // a unit of this master reports that
                .thenApply(all -> new Report(NodeHealth.merged(all), at));
    }

    /** Asks all masters and the agents of this view now. A master and an agent on one machine stay two entries. */
    public CompletableFuture<List<NodeHealth>> ask(MasterView view) {
        return masters.ask()
                .thenCombine(
                        agents(view),
                        (first, rest) ->
                                Stream.concat(first.stream(), rest.stream()).toList());
    }

    private CompletableFuture<List<NodeHealth>> agents(MasterView view) {
        cacheTime =
                CACHE_TIME.plus(CACHE_TIME_PER_AGENT.multipliedBy(view.agents().size()));
        Queue<AgentView> left = new ConcurrentLinkedQueue<>(view.agents());
        Queue<NodeHealth> answers = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> askers = new ArrayList<>();
        for (int asker = 0; asker < Math.min(ASKED_AT_ONCE, view.agents().size()); asker++) {
            askers.add(askNext(left, answers));
        }
        return CompletableFuture.allOf(askers.toArray(CompletableFuture[]::new)).thenApply(done -> {
            List<NodeHealth> all = new ArrayList<>(answers);
            view.awaited()
                    .forEach((id, info) -> all.add(absent(
                            id,
                            info,
                            "has not registered with the new master yet; check that its machine and its network are"
                                    + " up")));
            view.unreachable()
                    .forEach(agent -> all.add(absent(
                            agent.info().id(),
                            agent.info(),
                            "has not responded since " + agent.since()
                                    + "; check that its machine and its network are up,"
                                    + " or give it up with 'slipway node remove'")));
            return all;
        });
    }

    private CompletableFuture<Void> askNext(Queue<AgentView> left, Queue<NodeHealth> answers) {
        AgentView next = left.poll();
        if (next == null) {
            return CompletableFuture.completedFuture(null);
        }
        return ask(next)
                .completeOnTimeout(
                        unwell(next, "the agent did not report its health within " + ANSWER_SECONDS + " s"),
                        ANSWER_SECONDS,
                        TimeUnit.SECONDS)
                .exceptionally(failure -> unwell(next, "the request to the agent failed: " + failure))
                .thenAccept(answers::add)
                .thenComposeAsync(done -> askNext(left, answers));
    }

    private CompletableFuture<NodeHealth> ask(AgentView agent) {
        if (!agent.connected()) {
            return CompletableFuture.completedFuture(
                    unwell(agent, "the agent has lost its session with the master, and can still reconnect"));
        }
        return agents.find(agent.info())
                .<HttpResponse>thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedStage(HttpResponse.message(404, "it cannot be reached from here"))
                        : found.get()
                                .handle(HttpRequest.get("/system/health/v1"))
                                .thenApply(answer -> answer))
                .thenApply(answer -> read(agent, answer).withClock(HealthPage.clockAhead(answer, clock.now())))
                .toCompletableFuture();
    }

    private static NodeHealth read(AgentView agent, HttpResponse answer) {
        if (!(answer instanceof HttpResponse.Full full) || answer.status() != 200) {
            String why = "the agent answered with status " + answer.status();
            return HttpError.is(answer, ErrorCode.CERTIFICATE_REFUSED)
                    ? unwell(agent, why + ", because a certificate is refused").behindCertificate()
                    : unwell(agent, why);
        }
        try {

            JsonNode page = Json.parse(full.body());
            if (isOfAnother(page, agent.info())) {
                return unwell(agent, "another agent answers at its address");
            }
            return node(agent.id(), agent.info(), ReportedUnits.read(page), true);
        } catch (JsonException e) {
            return unwell(agent, "the agent's response cannot be read: " + e.getMessage());
        }
    }

    /** Whether a node's page of health has the id of another agent. */
    public static boolean isOfAnother(JsonNode page, AgentInfo agent) {
        String id = page.path("mesos_id").asText();
        return !id.isEmpty() && agent.id() != null && !agent.id().value().equals(id);
    }

    private static NodeHealth unwell(AgentView agent, String why) {
        String idle = agent.active() && agent.notOffered() != null ? ". It gets no tasks: " + agent.notOffered() : "";
        String next = agent.active() && agent.wrongAddress() ? "slipway install deploy" : LOOK;
        return node(agent.id(), agent.info(), List.of(NodeHealth.down(AGENT, why + idle, next)), false);
    }

    private static NodeHealth absent(@Nullable AgentId id, AgentInfo info, String why) {
        String cause = AgentVersions.tooOld(info).orElse("agent " + info.hostname() + " " + why);
        return node(id, info, List.of(NodeHealth.down(AGENT, cause, LOOK)), false);
    }

    private static NodeHealth node(@Nullable AgentId id, AgentInfo info, List<UnitHealth> units, boolean answered) {
        String role = info.resources().roles().contains(PUBLIC_ROLE) ? "agent_public" : "agent";
        return new NodeHealth(
                false, role, info.hostname(), info.hostname(), id == null ? "" : id.value(), units, answered);
    }
}
