package io.slipway.master;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.master.agents.Agent;
import io.slipway.master.health.ClusterHealth;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.EventLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Keeps tasks away from an agent that cannot be reached at the address with which it registers, as after its machine
 * got another one. An agent that connects from this address evidently has it. Any other one gets tasks once it has
 * answered there. Thread-safe.
 */
public final class AddressCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Master master;
    private final ClusterHealth.Agents agents;
    private final EventLoop loop;
    private final BiFunction<String, String, CompletableFuture<Boolean>> resolvesTo;
    /** By address; a later registration replaces the check of an earlier one. */
    private final Map<String, Check> checks = new ConcurrentHashMap<>();

    /** Asks the system's resolver for names of hosts. */
    public AddressCheck(Master master, ClusterHealth.Agents agents, EventLoop loop) {
        this(
                master,
                agents,
                loop,
                (host, ip) -> CompletableFuture.supplyAsync(() -> resolves(host, ip), Blocking.THREADS));
    }

    AddressCheck(
            Master master,
            ClusterHealth.Agents agents,
            EventLoop loop,
            BiFunction<String, String, CompletableFuture<Boolean>> resolvesTo) {
        this.master = master;
        this.agents = agents;
        this.loop = loop;
        this.resolvesTo = resolvesTo;
    }

    private static boolean resolves(String host, String ip) {
        try {
            return List.of(InetAddress.getAllByName(host)).contains(InetAddress.getByName(ip));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** To be called before the master gets a registration that came from the IP address {@code from}. */
    public void registering(AgentInfo agent, String from) {
        Check check = new Check(agent, from);
        checks.put(Agent.address(agent), check);
        if (agent.hostname().equals(from)) {
            check.report(true, true);
        } else {
            var _ = master.setAddressProblem(agent, Optional.of("has not answered at its address yet"));
            check.run(true);
        }
    }

    private final class Check {
        private final AgentInfo agent;
        private final String from;

        Check(AgentInfo agent, String from) {
            this.agent = agent;
            this.from = from;
        }

        void run(boolean first) {
            CompletableFuture<Boolean> reached = resolvesTo
                    .apply(agent.hostname(), from)
                    .thenCompose(same -> same ? CompletableFuture.completedStage(true) : ask())
                    .exceptionally(failure -> false);
            EventLoop.Timer unusedTimer = loop.schedule(TIMEOUT, () -> reached.complete(false));
            var _ = reached.thenAccept(answered -> report(answered, first));
        }

        private CompletionStage<Boolean> ask() {
            return agents.find(agent)
                    .thenCompose(found -> found.orElseThrow()
                            .handle(HttpRequest.get("/system/health/v1"))
                            .thenApply(answer -> answer instanceof HttpResponse.Full page
                                    && page.status() == 200
                                    && !ClusterHealth.isOfAnother(Json.parse(page.body()), agent)));
        }

        /** @param first the master may not have got the registration yet */
        void report(boolean reached, boolean first) {
            String address = Agent.address(agent);
            if (!equals(checks.get(address))) {
                return;
            }
            String problem = "does not answer at its address " + address + ", and connects from " + from
                    + "; correct its setting 'hostname', or let the masters reach that port";
            var _ = master.setAddressProblem(agent, reached ? Optional.empty() : Optional.of(problem))
                    .whenComplete((connected, failure) -> {
                        boolean again = failure == null
                                ? !reached && (connected || first)
                                : !(failure instanceof NotLeadingException);
                        if (again) {
                            EventLoop.Timer unusedTimer = loop.schedule(PAUSE, () -> run(false));
                        } else {
                            checks.remove(address, this);
                        }
                    });
        }
    }
}
