package io.slipway.universe.edge;

import io.slipway.client.Balancers;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.jdk.LaunchMechanism;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.edge.floating.FloatingAddress;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Fault;
import io.slipway.universe.edge.route.Grants;
import io.slipway.universe.edge.tls.Acme;
import io.slipway.universe.edge.tls.Certificates;
import io.slipway.universe.edge.tls.Lego;
import io.slipway.universe.edge.tls.Wish;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program. HAProxy keeps its routes while no master answers. */
public final class EdgeProgram {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeProgram.class);
    private static final String OWNERS = "owners";
    private static final long RETRY_MS = 250;
    private static final long STANDBY_MS = 10;
    private static final long INSTANCES_MS = 3000;
    private static final Duration ANSWER = Duration.ofSeconds(1);

    /** Many tasks change at once in a deployment. */
    private static final long GATHER_MS = 50;

    private final HttpTransport connection = TaskConnection.of(Map.of(
            "SLIPWAY_URL", Environment.get("SLIPWAY_URL", ""),
            "SLIPWAY_TOKEN", Environment.get("SLIPWAY_ACCOUNT_TOKEN", Environment.get("SLIPWAY_TOKEN", ""))));
    private final LastAnswers cluster;
    private final SlipwayClient client;
    private final SecretFolder secrets;
    private final HaProxy haproxy;
    private final Edge edge;
    private final TrafficReports reports;
    private final Extras extras;
    private Map<String, String> owners;
    private String version = "";
    private volatile Grants grants = Grants.NONE;

    private EdgeProgram(Front ports, HaProxy haproxy, Path answers) throws IOException, InterruptedException {
        this.cluster = new LastAnswers(connection, answers);
        this.client = new SlipwayClient(cluster);
        this.secrets = SecretFolder.of(client.secrets(), Environment.app().substring(1));
        this.haproxy = haproxy;
        this.owners = secrets.find(OWNERS).map(Json::parse).orElse(Json.object()).fields().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().text("")));
        this.edge = new Edge(ports, Environment.get("EDGE_GROUP", "external"), haproxy, owners);
        this.reports = new TrafficReports(cluster, edge, Environment.get("HOST", "127.0.0.1"), Environment.task());
        this.extras = Extras.of(ports, haproxy.folder(), new Lego(Environment.dns(), haproxy.folder(), secrets));
    }

    /** Runs until it is stopped or HAProxy ends. */
    public static void main(String[] arguments) throws IOException, InterruptedException, GeneralSecurityException {
        LaunchMechanism.choose();
        Front ports = Environment.front();
        String configured = Environment.get("EDGE_HAPROXY", HaproxyLocation.USUAL);
        String program = HaproxyLocation.find(configured, Environment.get("PATH", ""), Files::isExecutable)
                .orElse(configured);
        if (!Files.isExecutable(Path.of(program))) {
            exit("there is no program " + program + " on this agent; install HAProxy 2.6 or later"
                    + " (apt-get, dnf or brew install haproxy), or change the option service.haproxy");
        }
        HaproxyLocation.tooOld(program).ifPresent(EdgeProgram::exit);
        if (!Environment.dns().authority().isEmpty()) {
            SSLContext.setDefault(Acme.trusting(Environment.dns().authority()));
        }
        PrivateFolder folder = PrivateFolder.create(ports);
        HaProxy haproxy = new HaProxy(program, folder.path());
        folder.predecessor().ifPresent(haproxy::succeed);
        AtomicReference<FloatingAddress> floating = new AtomicReference<>();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> stop(haproxy, Optional.ofNullable(floating.get())), "stop"));
        check(ports.settings(), haproxy);
        List<Integer> closed = closedPorts(ports, haproxy);
        if (closed.isEmpty()) {
            folder.removeLeftovers(ports);
        }
        try {
            EdgeProgram running = new EdgeProgram(ports, haproxy, folder.answers());
            running.extras.floating().ifPresent(floating::set);
            running.checkPorts(ports, closed);
            running.run(ports);
        } catch (ClientException e) {
            exit(
                    e.status() == 401 || e.status() == 403
                            ? "this task may not read its secrets; set the option service.account-token"
                            : "cannot read its secrets: " + e.getMessage());
        }
    }

    private static List<Integer> closedPorts(Front ports, HaProxy haproxy) {
        return Stream.of(ports.httpPort(), ports.httpsPort())
                .filter(port -> !haproxy.canListen(ports, port))
                .toList();
    }

    /**
     * Processes of different users cannot share a port. So it gets ready, and listens when the other has stopped.
     */
    private void checkPorts(Front ports, List<Integer> closed) {
        for (int port : closed) {
            if (!HaProxy.isTaken(ports, port) || !isOfEarlierInstance(port)) {
                exit("cannot listen at " + ports.address() + ":" + port + ": it is in use, or this user may not;"
                        + " change the options listen.http-port and listen.https-port, or service.user");
            }
            edge.standBy();
        }
    }

    private boolean isOfEarlierInstance(int port) {
        return client.apps().tasks(Environment.app()).stream()
                .filter(task -> !task.id().equals(Environment.task())
                        && task.agentId().equals(Environment.get("MESOS_AGENT_ID", "")))
                .map(task ->
                        client.apps().version(Environment.app(), task.version()).get("env"))
                .flatMap(env -> Stream.of(env.get("EDGE_HTTP_PORT"), env.get("EDGE_HTTPS_PORT")))
                .anyMatch(own -> own.text("").equals(String.valueOf(port)));
    }

    private static void check(Settings settings, HaProxy haproxy) throws InterruptedException {
        if (settings.proxies().protocol() && settings.proxies().trusted().isEmpty()) {
            exit("the option proxy.protocol needs proxy.trusted; set that to the networks of the proxies");
        }
        try {
            if (!settings.taskAuthority().isEmpty()) {
                haproxy.checkAuthority(settings.taskAuthority());
            }
        } catch (IOException e) {
            exit("the secret of the option tls.task-ca cannot be used; expected certificates as PEM: "
                    + e.getMessage());
        }
    }

    private static void exit(String reason) {
        System.err.println(reason);
        System.exit(2);
    }

    /** The address goes first, so that no new connection comes here. */
    private static void stop(HaProxy haproxy, Optional<FloatingAddress> floating) {
        long start = Clock.system().nanoTime();
        boolean crashed = haproxy.hasEnded();
        floating.ifPresent(address -> attempt("hand over the address", () -> address.leave(!crashed)));
        if (crashed) {
            return; // the next start needs the answers, and removes the folder
        }
        attempt(
                "stop HAProxy",
                () -> haproxy.stop(
                        Environment.stopLimit().minusNanos(Clock.system().nanoTime() - start)));
        floating.ifPresent(address -> attempt("end the handover", address::finish));
        attempt("remove " + haproxy.folder(), () -> FileTree.delete(haproxy.folder()));
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private static void attempt(String what, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            LOG.warn("cannot {}", what, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Front ports) throws InterruptedException {
        Optional<Acme> acme = Optional.of(Environment.acme())
                .filter(settings -> !settings.directory().isEmpty())
                .map(settings -> new Acme(settings, secrets, extras.lego(), this::isFirst));
        long interval = TimeUnit.SECONDS.toMillis(Long.parseLong(Environment.get("EDGE_CERTIFICATE_SECONDS", "60")));
        HealthServer server = new StatusServer(edge, haproxy, reports, extras).start();
        try (server) {
            extras.floating().ifPresent(this::startFloating);
            repeat("apps", this::followApps);
            repeat("tasks that hang", new HangProbes(edge)::round);
            repeat("reports of traffic", () -> {
                reports.send(extras.floating());
                return 0L;
            });
            repeat(
                    "certificates",
                    () -> followCertificates(acme) || !(edge.state().serves() || edge.isPrepared())
                            ? RETRY_MS
                            : interval);
            while (!haproxy.hasEnded()) {
                if (edge.state().serves()
                        && extras.floating().map(FloatingAddress::isInformed).orElse(true)) {
                    cluster.stopReplaying();
                }
                edge.takeLacks(extras.faults());
                if (edge.isPrepared() && closedPorts(ports, haproxy).isEmpty()) {
                    edge.begin();
                }
                Pause.sleep(Duration.ofMillis(edge.isPrepared() ? STANDBY_MS : RETRY_MS));
            }
        }
        exit("HAProxy has ended");
    }

    private void startFloating(FloatingAddress address) {
        Callable<Long> instances = () -> {
            address.takeInstances(client.apps().tasks(Environment.app()).stream()
                    .filter(task -> !task.id().equals(Environment.task())
                            && !task.ports().isEmpty())
                    .map(task -> URI.create(
                            "http://" + task.host() + ":" + task.ports().get(0)))
                    .toList());
            return INSTANCES_MS;
        };
        repeat("other instances", instances);
        repeat("floating addresses", () -> address.round(edge.isPrepared() || haproxy.answers(ANSWER)));
    }

    /** One instance orders certificates. The newest has the present options, and no update is about to stop it. */
    private boolean isFirst() {
        return client.apps().tasks(Environment.app()).stream()
                .filter(Task::running)
                .max(Comparator.comparing(Task::stagedAt).thenComparing(Task::id))
                .filter(task -> task.id().equals(Environment.task()))
                .isPresent();
    }

    /** @param step returns the milliseconds until its next run */
    private static void repeat(String name, Callable<Long> step) {
        Thread thread = new Thread(
                () -> {
                    for (boolean failing = false; !Thread.currentThread().isInterrupted(); ) {
                        long pause = RETRY_MS;
                        try {
                            pause = step.call();
                            failing = false;
                        } catch (Exception e) {
                            if (!failing) {
                                LOG.warn("the {} stay as they are, until this works again: {}", name, e.toString());
                            }
                            failing = true;
                        }
                        Pause.unlessInterrupted(Duration.ofMillis(pause));
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    private long followApps() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        HttpResponse.Full response = get("/net/v1/endpoints?since=" + version);
        if (response.status() != 200) {
            throw new IOException("the cluster has answered " + response.status());
        }
        Balancers.Apps page = Json.parse(response.body()).as(Balancers.Apps.class);
        List<App> apps =
                page.apps().stream().flatMap(app -> App.versions(app).stream()).toList();
        if (apps.stream().anyMatch(App::hasLogin)
                || !extras.lego().settings().provider().isEmpty()) {
            grants = readGrants();
        }
        Map<String, String> contested = edge.takeApps(apps, grants);
        version = page.version();
        if (!contested.equals(owners)) { // for other instances, and for the next start
            secrets.put(
                    OWNERS,
                    Json.object(contested.entrySet().stream()
                                    .collect(Collectors.toMap(Map.Entry::getKey, one -> Json.of(one.getValue()))))
                            .toString());
            owners = contested;
            Optional<String> unused = secrets.find(OWNERS); // so that it is among the last answers
        }
        return GATHER_MS;
    }

    private Grants readGrants() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        HttpResponse.Full response = get("/net/v1/grants");
        return switch (response.status()) {
            case 200 -> Grants.of(Json.parse(response.body()).as(Balancers.Grants.class));
            case 403 ->
                new Grants(List.of(), Map.of(), "this load balancer may not read logins; name it edge or edge/NAME");
            default -> throw new IOException("the cluster has answered " + response.status());
        };
    }

    private HttpResponse.Full get(String path) throws InterruptedException, ExecutionException, TimeoutException {
        return cluster.send(HttpRequest.get(path)).get(15, TimeUnit.SECONDS);
    }

    /** Returns whether it has ordered one or has failed to, which the next run shows. */
    private boolean followCertificates(Optional<Acme> acme) throws IOException, InterruptedException {
        Map<String, Fault> faults = acme.map(Acme::faults).orElse(Map.of());
        edge.takeCertificates(
                Certificates.read(secrets),
                secrets,
                acme.isEmpty() ? "" : acme.get().thumbprint(),
                faults);
        if (!edge.state().serves()) {
            return false;
        }
        edge.keepCertificates(secrets);
        List<Wish> wishes =
                Wish.all(edge.hosts(), grants, extras.lego().settings().domains());
        return acme.isPresent()
                && (acme.get()
                                .renew(
                                        wishes,
                                        edge.state().certificates(),
                                        Clock.system().now())
                        || !acme.get().faults().equals(faults));
    }
}
