package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.AuthConfig;
import io.slipway.cli.Cli;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.frontdoor.FrontDoor;
import io.slipway.frontdoor.PagePorts;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.jetty.HttpServer;
import io.slipway.json.Json;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.node.master.Components;
import io.slipway.node.master.ControlPlane;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.Node;
import io.slipway.node.process.OverloadLimits;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.placement.Strategy;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.settings.MasterKeys;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A complete master on a port of its own, with a {@link RecordingAgent}. In JSON, ' stands for ". */
public final class PolicyCluster implements Node {
    public static final String ADMIN = "admin";
    private static final String PASSWORD = "a password for tests";
    private static final String HOST = "127.0.0.1";
    private static final String DISTRIBUTION = "slipway.dist";

    final RecordingAgent agent;
    final EventLoop frameworks;
    private final ProcessContext process;
    private final Path folder;
    final AgentGateway gateway;
    private final String url;
    private final HttpTransport network;
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    record Output(int exitCode, String text) {}

    private PolicyCluster(ProcessContext process, Path folder, boolean logins) {
        this.process = process;
        this.folder = folder;
        Home home = process.closers().add("home", Home.open(folder.resolve("home")));
        FrontDoor door = new FrontDoor();
        HttpServer server =
                process.listen(door.port(HOST, 0, Set.of(), Optional.empty()), OverloadLimits.DEFAULT, door);
        int port = server.port();
        url = ProcessContext.url(HOST, port);
        ControlPlane.Config config = new ControlPlane.Config(
                MasterConfig.of("test", HOST, port, Distribution.VERSION),
                URI.create(url),
                url,
                Optional.empty(),
                MembershipSettings.single(),
                Optional.empty(),
                Strategy.SPREAD,
                AuthConfig.of(logins, Distribution.VERSION, HOST, Optional.empty())
                        .withPasswordCost(4),
                OverloadLimits.DEFAULT,
                Optional.empty(),
                MasterKeys.HISTORY_MEGABYTES,
                Optional.empty(),
                VipSettings.UP,
                new PagePorts(server, MasterKeys.FIRST_PAGE_PORT),
                Optional.empty());
        ControlPlane master = ControlPlane.start(process, config, home, failure -> {});
        HttpHandler exec = request -> CompletableFuture.completedFuture(
                request.path().endsWith("/images/resolve")
                        ? resolved(request.text())
                        : HttpResponse.json(201, "{\"exitCode\":0}"));
        master.open(door, id -> CompletableFuture.completedFuture(Optional.of(exec)));
        network = new NetworkTransport(URI.create(url));
        frameworks = process.loop("frameworks");
        Await.despiteErrors(
                "the master to lead",
                Duration.ofSeconds(60),
                () -> master.master().view().join() != null);
        gateway = master.master().agentGateway();
        agent = new RecordingAgent(gateway);
        if (logins) {
            Await.despiteErrors("the first login", Duration.ofSeconds(60), () -> {
                master.auth().createFirst(ADMIN, PASSWORD).join();
                return logIn(ADMIN);
            });
        }
    }

    /** @param folder has the home, and the packages in {@code universe} */
    public static PolicyCluster start(Path folder, boolean logins) throws IOException {
        Files.createDirectories(folder.resolve("universe"));
        String before = System.setProperty(DISTRIBUTION, folder.toString());
        try {
            return ProcessContext.start(
                    Clock.system(), Components.PATHS, process -> new PolicyCluster(process, folder, logins));
        } finally {
            System.getProperties().compute(DISTRIBUTION, (name, ours) -> before);
        }
    }

    /** The agent's engine has every image, except those with "missing" in their names. */
    private static HttpResponse resolved(String question) {
        String answer = "{'problem':'%s','digest':'%s','local':true,'aliases':[],'unused':false}";
        return HttpResponse.json(
                200,
                (question.contains("missing")
                                ? answer.formatted("manifest unknown", "")
                                : answer.formatted("", "sha256:" + "1".repeat(64)))
                        .replace('\'', '"'));
    }

    boolean logIn(String user) {
        HttpResponse.Full answer =
                send(user, "POST", "/acs/api/v1/auth/login", "{'uid':'" + user + "','password':'" + PASSWORD + "'}");
        tokens.put(user, Json.parse(answer.body()).path("token").asText());
        return answer.status() == 200;
    }

    RecordingAgent addAgent(String host, String attributes) {
        RecordingAgent added = new RecordingAgent(gateway, host, attributes);
        Await.until(
                "the agent " + host, () -> ok(ADMIN, "GET", "/mesos/slaves", "").contains(host));
        return added;
    }

    /** Lets a user create an API token, with which later requests of {@code uid} are sent. Returns its id. */
    String useToken(String creator, String uid) {
        var token = Json.parse(ok(creator, "POST", "/acs/api/v1/tokens", "{'name':'pipeline','uid':'" + uid + "'}"));
        tokens.put(uid, token.path("token").asText());
        return token.path("id").asText();
    }

    public void addDeveloper(String user, String path) {
        ok(ADMIN, "PUT", "/acs/api/v1/users/" + user, "{'password':'" + PASSWORD + "'}");
        ok(ADMIN, "PUT", "/acs/api/v1/users/" + user + "/grants", "{'role':'developer','path':'" + path + "'}");
        assertThat(logIn(user)).isTrue();
    }

    public HttpTransport as(String user) {
        return as(user, network);
    }

    HttpTransport as(String user, HttpTransport door) {
        return tokens.containsKey(user) ? new AuthorizedTransport(door, "token=" + tokens.get(user)) : door;
    }

    public HttpResponse.Full send(String user, String method, String path, String body) {
        return as(user).send(HttpRequest.json(method, path, body.replace('\'', '"')))
                .join();
    }

    public String ok(String user, String method, String path, String body) {
        HttpResponse.Full answer = send(user, method, path, body);
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer.text();
    }

    /** The message of a 403; empty for a success. */
    String refusal(String user, String method, String path, String body) {
        HttpResponse.Full answer = send(user, method, path, body);
        assertThat(answer.status()).as(answer.text()).isIn(200, 201, 202, 403);
        return answer.status() == 403
                ? Json.parse(answer.body()).path("message").asText("refused")
                : "";
    }

    String exec(String user, TaskInfo task) {
        return refusal(
                user,
                "POST",
                "/agent/" + task.agentId() + "/exec?task=" + task.taskId(),
                "{'command':['psql','--password=hidden']}");
    }

    /** @param line begins with {@code slipway} */
    Output cli(String user, String line) {
        StringWriter text = new StringWriter();
        return new Output(cli(user, line, text, text), text.toString());
    }

    /** The same with separate streams. Returns the exit code. */
    public int cli(String user, String line, Writer out, Writer err) {
        Context context = new Context(
                new Terminal(new PrintWriter(out), new PrintWriter(err), false, 120),
                InputStream.nullInputStream(),
                Map.of(
                        "SLIPWAY_URL",
                        url,
                        "SLIPWAY_TOKEN",
                        tokens.getOrDefault(user, "none"),
                        "SLIPWAY_CONFIG",
                        folder.resolve("config").toString()),
                Clock.system(),
                Pause::unlessInterrupted,
                (uri, tls) -> line.matches("slipway (deploy|apply|\\w+ rollback) .*") ? unsettled(network) : network);
        return Cli.run(context, line.substring("slipway ".length()).split(" "), List::of);
    }

    /** Its releases do not wait to see whether a task keeps running, because those of this agent always do. */
    public static HttpTransport unsettled(HttpTransport door) {
        return new LoopbackTransport(request -> door.send(
                request.path().startsWith("/slipway/v1/releases")
                        ? new HttpRequest(
                                request.method(),
                                request.path(),
                                request.query(),
                                request.headers(),
                                request.text()
                                        .replace("\"minRunningSeconds\":5", "\"minRunningSeconds\":0")
                                        .getBytes(StandardCharsets.UTF_8),
                                request.remoteAddress())
                        : request));
    }

    String admin(String line) {
        Output output = cli(ADMIN, line);
        assertThat(output.exitCode()).as(output.text()).isZero();
        return output.text();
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
