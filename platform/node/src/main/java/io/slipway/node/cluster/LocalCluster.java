package io.slipway.node.cluster;

import io.slipway.agent.Agent;
import io.slipway.agent.AgentConfig;
import io.slipway.agent.container.docker.SharedGateway;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.session.TasksDoor;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.dns.server.DnsServer;
import io.slipway.frontdoor.AgentRoutes;
import io.slipway.frontdoor.FrontDoor;
import io.slipway.frontdoor.PagePorts;
import io.slipway.http.HttpHandler;
import io.slipway.http.jetty.HttpServer;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.node.agent.LocalAgents;
import io.slipway.node.agent.LocalTaskTokens;
import io.slipway.node.master.Components;
import io.slipway.node.master.ControlPlane;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.Node;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.OverloadLimits;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.DnsSettings;
import io.slipway.node.settings.MachineResources;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.node.settings.UpSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.placement.Strategy;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.Scheduler;
import io.slipway.settings.MasterKeys;
import io.slipway.topology.names.NodeDns;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of {@code slipway up}: a control plane and agents, connected by direct calls.
 *
 * <p>Home and port are taken before anything is read, so that a second start does no harm. Agents start last, because
 * the master has to be ready when they report their tasks.
 */
public final class LocalCluster implements Node {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);

    /** A task usually has 3 s to stop; then it is killed. */
    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    private static final Duration READY_LIMIT = Duration.ofSeconds(60);

    private final ProcessContext process;
    private final String url;
    private final List<AgentConfig> agents;
    private final LocalLogin login;
    private final Scheduler scheduler;
    private final List<String> cautions;
    private final Optional<InetSocketAddress> dns;
    private Consumer<String> notices = LOG::warn;

    private LocalCluster(
            ProcessContext process,
            String url,
            List<AgentConfig> agents,
            LocalLogin login,
            Scheduler scheduler,
            List<String> cautions,
            Optional<InetSocketAddress> dns) {
        this.dns = dns;
        this.cautions = cautions;
        this.login = login;
        this.scheduler = scheduler;
        this.process = process;
        this.url = url;
        this.agents = agents;
    }

    /**
     * Starts everything and waits until it serves.
     *
     * @param onFailure called once, when the cluster cannot continue
     * @throws NodeException when it cannot start; what was started is stopped again
     */
    public static LocalCluster start(UpSettings settings, Clock clock, Consumer<String> onFailure) {
        return ProcessContext.start(clock, Components.PATHS, process -> start(process, settings, onFailure));
    }

    private static LocalCluster start(ProcessContext process, UpSettings settings, Consumer<String> onFailure) {
        Home home = process.closers().add("home", Home.open(settings.home()));
        closeToOtherUsers(home);
        FrontDoor door = new FrontDoor();
        LocalTaskTokens tasks = new LocalTaskTokens(door);
        LocalLogin login = new LocalLogin(settings, process);
        HttpServer server = process.listen(
                door.port(settings.host(), settings.port(), Set.copyOf(settings.allowedHosts()), Optional.empty()),
                OverloadLimits.DEFAULT,
                settings.crossOrigin(),
                tasks);
        List<Integer> extraPorts = ProcessContext.alsoListen(server, settings.extraPorts());
        String url = ProcessContext.url(settings.host(), server.port());
        ControlPlane controlPlane = ControlPlane.start(process, config(settings, server, login), home, onFailure);
        login.prepare(
                controlPlane.auth(),
                Stream.concat(Stream.of(server.port()), extraPorts.stream()).toList());
        TasksDoor forTasks = new TasksDoor(URI.create(url), controlPlane.auth().isOn());
        List<AgentConfig> configs = settings.agentConfigs(home, server.port());
        LocalAgents agents = LocalAgents.start(
                process,
                home,
                configs,
                CacheLimits.DEFAULT,
                settings.javaSource(),
                controlPlane.events(),
                loop -> forTasks.around(controlPlane.master().agentGateway(), process.ids()),
                URI.create(url),
                settings.stopTasks(),
                Optional.of(gateway(process, home, controlPlane, extraPorts, settings.stopTasks())),
                TaskNetworks.NONE);
        tasks.accept(agents.agents(), configs);
        controlPlane.open(door, routes(agents.agents(), controlPlane.dns()));
        Optional<InetSocketAddress> dns = controlPlane.dns().server().map(DnsServer::address);
        process.announce(home, url);
        LOG.info("ready at {}", url);
        return new LocalCluster(
                process,
                url,
                configs,
                login,
                controlPlane.scheduler(),
                settings.logins() == UpSettings.Logins.USERS ? isolation(controlPlane) : List.of(),
                dns);
    }

    private static ControlPlane.Config config(UpSettings settings, HttpServer server, LocalLogin login) {
        String url = ProcessContext.url(settings.host(), server.port());
        return new ControlPlane.Config(
                MasterConfig.of("slipway", settings.host(), server.port(), Distribution.VERSION),
                URI.create(url),
                url,
                Optional.empty(),
                MembershipSettings.single(),
                Optional.empty(),
                Strategy.SPREAD,
                login.config(),
                OverloadLimits.DEFAULT,
                settings.prometheusUrl(),
                MasterKeys.HISTORY_MEGABYTES,
                Optional.of(DnsSettings.ofUp(settings.host(), TrainingRun.ACTIVE)),
                TrainingRun.ACTIVE ? VipSettings.TRIAL : VipSettings.UP,
                new PagePorts(server, MasterKeys.FIRST_PAGE_PORT),
                Optional.empty());
    }

    /** Under root, tasks run as other users and must reach their files. Their own folders are closed then. */
    private static void closeToOtherUsers(Home home) {
        List<String> closed = new ArrayList<>(List.of("logs", "bundles", "history", "diagnostics"));
        if (!Sandboxes.canSwitchUsers()) {
            closed.addAll(List.of("agents", "cache"));
        }
        for (String name : closed) {
            try {
                Files.setPosixFilePermissions(
                        Files.createDirectories(home.resolve(name)), PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                throw new NodeException(
                        "cannot close " + home.resolve(name) + " to other users: " + Home.describe(e), e);
            }
        }
    }

    private static SharedGateway gateway(
            ProcessContext process, Home home, ControlPlane controlPlane, List<Integer> extraPorts, boolean stopTasks) {
        LoopbackAccess access = new LoopbackAccess(controlPlane.network(), controlPlane::zone, extraPorts);
        SharedGateway gateway = new SharedGateway(home.resolve("gateway"), access, process.clock());
        controlPlane.network().vips().alsoCount(() -> access.usage(gateway.counts()));
        process.closers().onClose("gateway", () -> gateway.close(stopTasks));
        return gateway;
    }

    /** What users with a login could expect, and do not get. */
    private static List<String> isolation(ControlPlane controlPlane) {
        if (!controlPlane.enforcesPolicies()) {
            return List.of("  policies  not enforced on this home yet; see `slipway policy report`");
        }
        Set<Value> levels = controlPlane.master().view().join().agents().stream()
                .flatMap(agent ->
                        Stream.ofNullable(agent.info().attributes().values().get(Confinement.ATTRIBUTE)))
                .collect(Collectors.toSet());
        if (levels.contains(new Value.Text("none"))) {
            return List.of(
                    "  teams     not isolated, which needs root on Linux. Policies hold, but processes run as you:",
                    "            they can read each other's files and secrets, and this home");
        }
        String cookie =
                "  browsers  send their login to all ports of this host, also those of tasks; TLS prevents that";
        return levels.contains(new Value.Text("users"))
                ? List.of(
                        "  teams     isolated only by file permissions, because there are no mount namespaces here",
                        cookie)
                : List.of(cookie);
    }

    /** Waits until all agents are registered. They share the DNS server of the master. */
    private static AgentRoutes routes(List<Agent> agents, NodeDns dns) {
        Map<String, HttpHandler> byId = new HashMap<>();
        agents.forEach(agent -> byId.put(awaitId(agent).value(), dns.inFrontOf(agent.handler())));
        return id -> CompletableFuture.completedStage(Optional.ofNullable(byId.get(id)));
    }

    private static AgentId awaitId(Agent agent) {
        try {
            return agent.id().get(READY_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new NodeException("an agent could not register: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new NodeException(
                    "an agent did not register within " + READY_LIMIT.toSeconds() + " s; see the log in the home"
                            + " folder",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted while starting", e);
        }
    }

    @Override
    public String url() {
        return url;
    }

    /**
     * What the user sees once the cluster runs, line by line.
     *
     * @param took how long the start took
     */
    public List<String> describe(UpSettings settings, Duration took) {
        List<String> lines = new ArrayList<>();
        lines.add("Slipway " + Distribution.VERSION + " is ready: " + url);
        lines.add("");
        lines.add("  web UI    " + login.link(url + "/ui/"));
        lines.add("  apps      " + url + "/v2/apps       Marathon v2, also below /service/marathon");
        lines.add("  cluster   " + url + "/mesos/state   Mesos v1");
        lines.add("  packages  " + url + "/package       Cosmos");
        dns.ifPresent(at -> lines.add(
                "  names     dig @" + at.getAddress().getHostAddress() + " -p " + at.getPort() + " leader.mesos"));
        for (AgentConfig agent : agents) {
            Resources resources = agent.resources();
            lines.add("  agent     " + agent.hostname() + ": "
                    + (resources == null ? "" : MachineResources.describe(resources)));
        }
        lines.add("  home      " + settings.home() + " (log: logs/slipway.log)");
        lines.add("");
        lines.addAll(login.describe(url));
        lines.addAll(cautions);
        lines.add("");
        lines.add(String.format(
                java.util.Locale.ROOT,
                "Started in %.1f s. Ctrl-C stops it%s. Try `slipway status` or `slipway demo`.",
                took.toMillis() / 1000.0,
                settings.stopTasks()
                        ? " and the tasks with it"
                        : "; tasks keep running, and the next `up` takes them over"));
        return lines;
    }

    /** The token of the user who has started the cluster; empty with other logins. */
    Optional<String> ownerToken() {
        return login.token();
    }

    /** Sends messages about remaining tasks to {@code receiver} instead of the log, when the cluster stops. */
    public LocalCluster withNotices(Consumer<String> receiver) {
        notices = receiver;
        return this;
    }

    /** There may be no next start, so tasks that are being killed must end before the cluster does. */
    private void finishKills() {
        try {
            List<String> left = scheduler.finish(KILL_LIMIT).get(2 * KILL_LIMIT.toSeconds(), TimeUnit.SECONDS);
            if (!left.isEmpty()) {
                notices.accept("These tasks were told to stop and still run; the next `slipway up` on this home kills"
                        + " them: " + String.join(", ", left));
            }
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            LOG.warn("tasks that were told to stop may still run; the next start kills them", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        finishKills();
        process.close();
    }
}
