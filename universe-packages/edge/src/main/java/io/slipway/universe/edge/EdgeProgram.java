package io.slipway.universe.edge;

import com.sun.net.httpserver.HttpExchange;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.jdk.LaunchMechanism;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.web.ServiceLogin;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.edge.haproxy.Balancer;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Route;
import io.slipway.universe.edge.tls.Acme;
import io.slipway.universe.edge.tls.Certificates;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program. HAProxy keeps its routes while no master answers. */
public final class EdgeProgram {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeProgram.class);
    private static final String OWNERS = "owners";
    private static final String ANSWERS = "answers-" + Sha256.of(setting("MESOS_TASK_ID", ""));
    private static final long RETRY_MS = 250;

    /** Many tasks change at once in a deployment. */
    private static final long GATHER_MS = 50;

    private final HttpTransport connection = TaskConnection.of(Map.of(
            "SLIPWAY_URL",
            setting("SLIPWAY_URL", ""),
            "SLIPWAY_TOKEN",
            setting("SLIPWAY_ACCOUNT_TOKEN", setting("SLIPWAY_TOKEN", ""))));
    private final LastAnswers cluster;
    private final SecretFolder secrets;
    private final HaProxy haproxy;
    private final Edge edge;
    private final TrafficReports reports;
    private Map<String, String> owners;
    private String version = "";

    private EdgeProgram(Front ports, HaProxy haproxy) throws IOException {
        this.cluster = new LastAnswers(connection, haproxy.folder().resolve(ANSWERS));
        this.secrets = SecretFolder.of(
                new SlipwayClient(cluster).secrets(),
                setting("MARATHON_APP_ID", "/edge").substring(1));
        this.haproxy = haproxy;
        this.owners = secrets.find(OWNERS).map(Json::parse).orElse(Json.object()).fields().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().text("")));
        this.edge = new Edge(ports, setting("EDGE_GROUP", "external"), haproxy, owners);
        this.reports = new TrafficReports(cluster, edge, setting("HOST", "127.0.0.1"), setting("MESOS_TASK_ID", ""));
    }

    /** Runs until it is stopped or HAProxy ends. */
    public static void main(String[] arguments) throws IOException, InterruptedException, GeneralSecurityException {
        LaunchMechanism.choose();
        Front ports = new Front(
                setting("EDGE_ADDRESS", "*"),
                Integer.parseInt(setting("EDGE_HTTP_PORT", "80")),
                Integer.parseInt(setting("EDGE_HTTPS_PORT", "443")),
                List.of(),
                "",
                Settings.read(EdgeProgram::setting));
        for (int port : List.of(ports.httpPort(), ports.httpsPort())) {
            if (!Balancer.isFree(ports.address(), port)) {
                exit("cannot listen at " + ports.address() + ":" + port + ": it is in use, or this user may not;"
                        + " change the options listen.http-port and listen.https-port, or service.user");
            }
        }
        String configured = setting("EDGE_HAPROXY", HaproxyLocation.USUAL);
        String program = HaproxyLocation.find(configured, setting("PATH", ""), Files::isExecutable)
                .orElse(configured);
        if (!Files.isExecutable(Path.of(program))) {
            exit("there is no program " + program + " on this agent; install HAProxy 2.6 or later"
                    + " (apt-get, dnf or brew install haproxy), or change the option service.haproxy");
        }
        if (!setting("EDGE_ACME_CA", "").isEmpty()) {
            SSLContext.setDefault(Acme.trusting(setting("EDGE_ACME_CA", "")));
        }
        HaProxy haproxy = new HaProxy(program, privateFolder(ports));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(haproxy), "stop"));
        check(ports.settings(), haproxy);
        try {
            new EdgeProgram(ports, haproxy).run();
        } catch (ClientException e) {
            exit(
                    e.status() == 401 || e.status() == 403
                            ? "this task may not read its secrets; set the option service.account-token"
                            : "cannot read its secrets: " + e.getMessage());
        }
    }

    /**
     * Not in the sandbox: whoever may read its files would get the private keys. It removes the folders of killed
     * instances with the same port, which is free, so they have ended.
     */
    private static Path privateFolder(Front ports) throws IOException {
        Path parent = Path.of(Files.isWritable(Path.of("/dev/shm")) ? "/dev/shm" : "/tmp");
        String prefix = "slipway-edge-" + ports.address().replace("*", "any") + "-" + ports.httpPort() + "-";
        Path folder = Files.createTempDirectory(parent, prefix);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, prefix + "*")) {
            for (Path other : all) {
                if (!other.equals(folder)
                        && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(folder))) {
                    LastAnswers.inherit(other.resolve(ANSWERS), folder.resolve(ANSWERS));
                    FileTree.delete(other);
                }
            }
        }
        return folder;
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

    private static String setting(String name, String otherwise) {
        String value = System.getenv().getOrDefault(name, "");
        return value.isBlank() ? otherwise : value.strip();
    }

    private static void exit(String reason) {
        System.err.println(reason);
        System.exit(2);
    }

    private static void stop(HaProxy haproxy) {
        if (haproxy.hasEnded()) {
            return; // a crash: the next start needs the answers, and removes the folder
        }
        try {
            haproxy.close();
            FileTree.delete(haproxy.folder());
        } catch (IOException e) {
            LOG.warn("cannot remove {}", haproxy.folder(), e);
        }
    }

    private void run() throws InterruptedException {
        String directory = setting("EDGE_ACME_DIRECTORY", "");
        Optional<Acme> acme = Optional.of(new Acme(
                        new Acme.Settings(
                                directory,
                                setting("EDGE_ACME_EMAIL", ""),
                                setting("SLIPWAY_INSTANCE_INDEX", "0").equals("0")),
                        secrets))
                .filter(any -> !directory.isEmpty());
        long interval = TimeUnit.SECONDS.toMillis(Long.parseLong(setting("EDGE_CERTIFICATE_SECONDS", "60")));
        repeat("apps", this::followApps);
        repeat("tasks that hang", new HangProbes(edge)::round);
        repeat("reports of traffic", () -> {
            reports.send();
            return 0L;
        });
        repeat("certificates", () -> followCertificates(acme) || !edge.state().serves() ? RETRY_MS : interval);
        HealthServer server = HealthServer.start(
                setting("HOST", "127.0.0.1"),
                Integer.parseInt(setting("PORT0", "0")),
                () -> edge.state().serves()
                        ? Optional.empty()
                        : Optional.of("HAProxy has not started " + edge.state().problems()));
        server.serve("/status", this::serveStatus);
        try (server) {
            while (!haproxy.hasEnded()) {
                if (edge.state().serves()) {
                    cluster.stopReplaying();
                }
                Pause.sleep(Duration.ofMillis(RETRY_MS));
            }
        }
        exit("HAProxy has ended");
    }

    /** It has the routes of all teams. */
    private void serveStatus(HttpExchange exchange) throws IOException {
        String password = setting("EDGE_STATUS_PASSWORD", "");
        String login = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
        if (password.isEmpty() || ServiceLogin.accepts(password, login)) {
            HealthServer.send(exchange, 200, status().toString());
        } else {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"edge\"");
            HealthServer.send(
                    exchange,
                    401,
                    Json.object()
                            .with(
                                    "message",
                                    "ask a master at /service/NAME/status, or log in as " + ServiceLogin.USER
                                            + " with the password in the secret NAME/password")
                            .toString());
        }
    }

    private Json status() throws IOException {
        return StatusPage.of(
                        setting("HOST", ""),
                        edge.state().with(reports.problems()),
                        edge.state().serves() ? haproxy.statistics() : List.of())
                .with("faults", TrafficReports.faults(edge));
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
        HttpResponse.Full response = cluster.send(HttpRequest.get("/net/v1/endpoints?since=" + version))
                .get(15, TimeUnit.SECONDS);
        if (response.status() != 200) {
            throw new IOException("the cluster has answered " + response.status());
        }
        Json page = Json.parse(response.body());
        Map<String, String> contested = edge.takeApps(page.get("apps").items().stream()
                .flatMap(app -> App.versions(app).stream())
                .toList());
        version = page.get("version").text("");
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

    /** Returns whether it has ordered one, which the next run takes. */
    private boolean followCertificates(Optional<Acme> acme) throws IOException, InterruptedException {
        edge.takeCertificates(
                Certificates.read(secrets),
                acme.isEmpty() ? "" : acme.get().thumbprint(),
                acme.map(Acme::problems).orElse(List.of()));
        Edge.State state = edge.state();
        Set<String> hosts = state.routes().stream()
                .flatMap(route -> route.rules().stream())
                .filter(rule -> !rule.isPassedBy(state.routes()))
                .map(Route.Rule::host)
                .collect(Collectors.toCollection(TreeSet::new));
        return acme.isPresent()
                && state.serves()
                && acme.get().renew(hosts, state.certificates(), Clock.system().now());
    }
}
