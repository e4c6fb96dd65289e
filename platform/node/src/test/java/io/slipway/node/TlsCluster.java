package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.access.passwords.Passwords;
import io.slipway.certificates.ClusterCa;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.TlsContexts;
import io.slipway.http.tls.TlsFolder;
import io.slipway.node.agent.AgentNode;
import io.slipway.node.master.Components;
import io.slipway.node.master.MasterNode;
import io.slipway.node.process.Daemon;
import io.slipway.node.settings.AgentSettings;
import io.slipway.node.settings.MasterSettings;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.time.Clock;
import io.slipway.settings.Role;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Three masters and an agent over TLS, all in this process, for the tests of one class. */
abstract class TlsCluster {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration YEAR = Duration.ofDays(365);
    static final Set<Peer.Role> MASTERS = Set.of(Peer.Role.MASTER);
    static final Set<Peer.Role> AGENTS = Set.of(Peer.Role.AGENT);

    static final String PASSWORD = "correct horse battery";

    @TempDir
    static Path folder;

    private static Closers closers;
    static final List<URI> doors = new ArrayList<>();
    static ClusterCa ca;
    private static String distribution;
    static SSLContext user;
    static String login = "";
    static URI agentDoor;
    static int taskPort;
    static Path tokenFile;

    /** Marks a test that needs a leader which never changes, not even on a busy machine. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface OneMaster {}

    @BeforeAll
    static void start(TestInfo test) throws IOException {
        List<String> names = test.getTestClass().orElseThrow().isAnnotationPresent(OneMaster.class)
                ? List.of("m1")
                : List.of("m1", "m2", "m3");
        closers = new Closers();
        doors.clear();
        login = "";
        distribution = System.getProperty("slipway.dist");
        Files.createDirectories(folder.resolve("dist/universe"));
        System.setProperty("slipway.dist", folder.resolve("dist").toString());
        ClusterCa old = ClusterCa.create(folder.resolve("ca"), "prod", ago(YEAR.multipliedBy(2)));
        ca = ClusterCa.load(folder.resolve("ca"), Clock.system());
        Path admin = folder.resolve("initial-admin");
        Files.writeString(admin, "admin:" + new Passwords(4).hash(PASSWORD) + "\n");
        String members =
                names.stream().map(name -> name + "@127.0.0.1:" + Ports.free()).collect(Collectors.joining(","));
        for (String name : names) {
            // All were off for longer than their certificates lasted.
            old.issueMaster(name, List.of("127.0.0.1"), YEAR).write(tls(name));
            old.renewalKey().write(tls(name));
            Map<String, String> flags = flags(name, "member-id", name, "members", members, "cluster-id", "prod");
            flags.put("initial-admin-file", admin.toString());
            MasterNode master = MasterNode.start(
                    MasterSettings.of(Role.MASTER.read(List.of(Source.flags(flags)))),
                    Clock.system(),
                    failure -> fail(failure));
            closers.onClose(name, master::close);
            doors.add(URI.create(master.url()));
        }
        user = TlsContexts.trusting(List.of(node("m1").root()));
        ca.issueAgent("a2.example", List.of("127.0.0.1"), YEAR).write(tls("a2"));
        await(() -> {
            HttpResponse.Full answer = logIn(doors.get(doors.size() / 2), PASSWORD);
            login = json(answer).path("token").asText();
            return answer.status() == 200;
        });
        taskPort = Ports.free();
        tokenFile = tokenFile("a1", token("1h", Optional.empty()));
        AgentNode agent = agent("a1", tokenFile, ca.fingerprint());
        closers.onClose("a1", agent::close);
        agentDoor = URI.create(agent.url());
        await(() -> agents().size() == 1);
    }

    static Clock ago(Duration time) {
        return new Clock() {
            @Override
            public Instant now() {
                return Clock.system().now().minus(time);
            }

            @Override
            public long nanoTime() {
                return Clock.system().nanoTime();
            }
        };
    }

    static HttpResponse.Full logIn(URI door, String password) {
        String body = "{\"uid\":\"admin\",\"password\":\"" + password + "\"}";
        return ask(door, user, HttpRequest.json("POST", "/acs/api/v1/auth/login", body));
    }

    static AgentNode agent(String name, Path token, String fingerprint, String... more) {
        Map<String, String> flags = flags(name, more);
        flags.put("masters", doors.stream().map(URI::toString).collect(Collectors.joining(",")));
        flags.put("join-token-file", token.toString());
        flags.put("ca-fingerprint", fingerprint);
        flags.put("resources", "cpus:2;mem:512;disk:500;ports:[31000-31010]");
        flags.put("stop-tasks", "true");
        flags.put("control-groups", "false");
        flags.put("docker", "none");
        flags.put("task-port", name.equals("a1") ? String.valueOf(taskPort) : "0");
        try {
            Files.createDirectories(tls(name));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return AgentNode.start(
                AgentSettings.of(Role.AGENT.read(List.of(Source.flags(flags)))),
                Clock.system(),
                Components.PATHS,
                failure -> fail(failure));
    }

    static String token(String expires, Optional<String> name) {
        String body = "{\"role\":\"agent\",\"expires\":\"" + expires + "\""
                + name.map(only -> ",\"name\":\"" + only + "\"").orElse("") + "}";
        HttpResponse.Full made =
                ask(doors.get(doors.size() / 2), user, HttpRequest.json("POST", "/system/v1/join-tokens", body));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        assertThat(json(made).path("ca_fingerprint").asText()).isEqualTo(ca.fingerprint());
        return json(made).path("token").asText();
    }

    static Path tokenFile(String name, String token) throws IOException {
        Path file = folder.resolve(name + ".token");
        Files.writeString(file, token + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file;
    }

    private static void fail(Daemon.Failure failure) {
        throw new AssertionError(failure.reason());
    }

    @AfterAll
    static void stop() {
        closers.close();
        if (distribution == null) {
            System.clearProperty("slipway.dist");
        } else {
            System.setProperty("slipway.dist", distribution);
        }
    }

    private static Map<String, String> flags(String name, String... more) {
        Map<String, String> flags = new HashMap<>(Map.of(
                "home",
                folder.resolve(name).toString(),
                "port",
                "0",
                "tls-folder",
                tls(name).toString()));
        for (int i = 0; i < more.length; i += 2) {
            flags.put(more[i], more[i + 1]);
        }
        return flags;
    }

    static Path tls(String name) {
        return folder.resolve("tls-" + name);
    }

    static NodeTls node(String name) {
        Peer.Role role = name.startsWith("a") ? Peer.Role.AGENT : Peer.Role.MASTER;
        TlsFolder.Wanted wanted = new TlsFolder.Wanted(role, false, Optional.empty(), List.of());
        return NodeTls.open(tls(name), wanted, Optional.empty(), Clock.system());
    }

    /** Users have logged in; nodes use their certificates. */
    static HttpResponse.Full ask(URI door, SSLContext context, HttpRequest request) {
        boolean known = context == user && !login.isEmpty();
        return send(
                door,
                context,
                known ? request.withHeaders(request.headers().with("Authorization", "token=" + login)) : request);
    }

    static HttpResponse.Full send(URI door, SSLContext context, HttpRequest request) {
        Duration limit = Duration.ofSeconds(20);
        return new NetworkTransport(door, limit, limit, Optional.of(context))
                .send(request)
                .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                .join();
    }

    static JsonNode json(HttpResponse.Full answer) {
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new AssertionError(answer.text(), e);
        }
    }

    static List<JsonNode> agents() {
        HttpResponse.Full answer = ask(doors.get(0), user, HttpRequest.get("/mesos/slaves"));
        List<JsonNode> agents = new ArrayList<>();
        if (answer.status() == 200) {
            json(answer).path("slaves").forEach(agents::add);
        }
        return agents;
    }

    interface Condition {
        boolean holds() throws IOException;
    }

    static void await(Condition condition) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Object never = new Object();
        synchronized (never) {
            while (!condition.holds()) {
                assertThat(System.nanoTime()).as("waited 60 s").isLessThan(end);
                try {
                    never.wait(100);
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            }
        }
    }

    static URI leader() {
        JsonNode info = json(ask(doors.get(0), user, HttpRequest.get("/v2/leader")));
        int port = URI.create("https://" + info.path("leader").asText()).getPort();
        return doors.stream().filter(door -> door.getPort() == port).findFirst().orElseThrow();
    }
}
