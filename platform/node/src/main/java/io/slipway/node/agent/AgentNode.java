package io.slipway.node.agent;

import io.slipway.agent.Agent;
import io.slipway.events.EventFile;
import io.slipway.events.EventsApi;
import io.slipway.http.FeedFollower;
import io.slipway.http.HealthPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.paths.PathTable;
import io.slipway.node.process.Daemon;
import io.slipway.node.process.Home;
import io.slipway.node.process.Logging;
import io.slipway.node.process.Node;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.AgentSettings;
import io.slipway.node.settings.DnsSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.output.NestedContainers;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.time.Clock;
import io.slipway.topology.NodeNetwork;
import io.slipway.topology.network.agent.AgentNetwork;
import io.slipway.topology.network.agent.AgentNetworkApi;
import io.slipway.topology.network.agent.PlanCopy;
import io.slipway.vips.NodeVips;
import io.slipway.vips.nft.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of {@code slipway agent}: one agent, which connects to the masters over HTTP and serves an API for them.
 * Its tasks reach the masters' API on their own machine, as long as any master runs.
 *
 * <p>It is ready when it has recovered its tasks and serves requests, even if no master can be reached: tasks keep
 * running while the masters are down. The process only ends if the masters refuse its first registration, or are
 * too old for it.
 */
public final class AgentNode implements Node {
    private static final Logger LOG = LoggerFactory.getLogger(AgentNode.class);
    private static final String EVENTS = "/system/events";

    private final ProcessContext process;
    private final String url;

    private AgentNode(ProcessContext process, String url) {
        this.process = process;
        this.url = url;
    }

    /**
     * Starts it and waits until it serves.
     *
     * @param paths the paths of the masters' front door, for tasks
     * @param onFailure called once, when the masters refuse the agent or are too old
     * @throws NodeException when it cannot start; what was started is stopped again
     */
    public static AgentNode start(
            AgentSettings settings, Clock clock, PathTable paths, Consumer<Daemon.Failure> onFailure) {
        return ProcessContext.start(clock, paths, process -> start(process, settings, onFailure));
    }

    private static AgentNode start(ProcessContext process, AgentSettings settings, Consumer<Daemon.Failure> onFailure) {
        Home home = process.closers().add("home", Home.openExisting(settings.home()));
        Logging.copyTo(settings.home());
        AgentPorts ports = new AgentPorts(process, settings);
        EventFile events = process.openEventLog(home);
        CompletableFuture<Agent> running = new CompletableFuture<>();
        AgentNetwork containers = containerNetwork(process, settings, ports, events);
        LocalAgents agents = LocalAgents.start(
                process,
                home,
                List.of(settings.agent(home, ports.port())),
                settings.cache(),
                settings.javaSource(),
                events,
                loop -> ports.connectToMasters(loop, running),
                ports.taskUrl(),
                settings.stopTasks(),
                Optional.empty(),
                containers);
        Agent agent = agents.agents().get(0);
        running.complete(agent);
        NodeNetwork.Config config = new NodeNetwork.Config(
                settings.listen().hostname(),
                VipSettings.ofAgent(settings.values(), settings.listen()).dataPath(home, ports.port()),
                DnsSettings.of(settings.values(), settings.listen()));
        NodeNetwork network = process.closers()
                .add(
                        "network",
                        new NodeNetwork(
                                config,
                                ports.names(config.dns().isPresent()),
                                (groups, client) -> groups.inGroup(containers.groupAt(client)),
                                ports.vipSources(),
                                process.ids(),
                                process.clock()));
        RegistryCertificates certificates = new RegistryCertificates(RegistryCertificates.FOLDERS, settings.home());
        process.closers().add("registries", new FeedFollower("registries-copy", ports.vipSources(), certificates));
        containers.guardAlso(network.vips()::table);
        HttpHandler api = new AgentNetworkApi(
                containers,
                Set.of(NodeVips.Mode.AUTO, NodeVips.Mode.NFTABLES)
                        .contains(config.vips().mode()),
                new NestedContainers().inFrontOf(agent.handler()));
        List<Supplier<UnitHealth>> units = new ArrayList<>(ports.units());
        units.add(containers::health);
        ports.open(withTime(network.inFrontOf(withEvents(api, new EventsApi(events)), units), process.clock()));
        try {
            process.announce(home, ports.url());
        } catch (NodeException e) {
            LOG.warn("{}; the agent runs nevertheless", e.getMessage());
        }
        LOG.info("agent ready at {}, connecting to {}", ports.url(), settings.masters());
        CompletableFuture<?> _ = agent.id().whenComplete((id, refusal) -> {
            if (refusal != null) {
                onFailure.accept(Daemon.Failure.refused(String.valueOf(refusal.getMessage())));
            }
        });
        MasterVersion version = new MasterVersion(why -> onFailure.accept(Daemon.Failure.refused(why)));
        process.closers().add("version", new FeedFollower("master-version", ports.vipSources(), version));
        return new AgentNode(process, ports.url());
    }

    private static AgentNetwork containerNetwork(
            ProcessContext process, AgentSettings settings, AgentPorts ports, EventFile events) {
        AgentNetwork network = process.closers()
                .add(
                        "container network",
                        new AgentNetwork(
                                settings.listen().hostname(),
                                settings.home(),
                                Programs.SYSTEM,
                                process.clock(),
                                events));
        process.closers()
                .add(
                        "the copy of the network's plan",
                        new FeedFollower("network-copy", ports.vipSources(), new PlanCopy(network)));
        return network;
    }

    private static HttpHandler withTime(HttpHandler agent, Clock clock) {
        return request -> request.path().equals("/system/health/v1")
                ? agent.handle(request).thenApply(page -> HealthPage.timed(page, clock.now()))
                : agent.handle(request);
    }

    private static HttpHandler withEvents(HttpHandler agent, HttpHandler events) {
        return request -> request.path().equals(EVENTS) ? events.handle(request) : agent.handle(request);
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public void close() {
        process.close();
    }
}
