package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.certificates.ClusterCa;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.TlsFolder;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A master and an agent over TLS, two processes; the agent joins with a token, and the first admin is logged in. */
final class TlsCluster implements AutoCloseable {
    static final String ADMIN_PASSWORD = "correct horse battery";
    static final String ADMIN_HASH = "$2a$04$W7csPA47Z5IMchns3jb.WeV/cSsJEzfiloB.2ehP4pbYNxu/V8ZLG";
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration YEAR = Duration.ofDays(365);

    final int doorPort = Ports.free();
    final int logPort = Ports.free();
    final int agentPort = Ports.free();
    final int taskPort = Ports.free();

    private final Path folder;
    private final List<RoleProcess> processes = new ArrayList<>();
    private ClusterCa ca;
    private String login = "";

    private final Optional<Host> host;
    private final String address;
    private final Map<String, String> ofAgent;

    TlsCluster(Path folder) {
        this(folder, Optional.empty(), "127.0.0.1", Map.of());
    }

    /** @param ofAgent further settings */
    TlsCluster(Path folder, Optional<Host> host, String address, Map<String, String> ofAgent) {
        this.host = host;
        this.address = address;
        this.ofAgent = ofAgent;
        this.folder = folder;
    }

    /** Starts both processes, and returns the token with which the agent joins. */
    String start(String agentCertificateValidity, String resources) throws IOException {
        startMaster(agentCertificateValidity);
        login = Slipway.await("the first admin", SOON, this::logIn);
        HttpResponse.Full made = ask(HttpRequest.json("POST", "/system/v1/join-tokens", "{\"expires\":\"10m\"}"));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        String joinToken = json(made).path("token").asText();
        startAgent(joinToken, resources);
        return joinToken;
    }

    /** The master, then the agent. */
    List<RoleProcess> processes() {
        return List.copyOf(processes);
    }

    /** The token of the first admin. */
    String login() {
        return login;
    }

    /** Runs a client command as the first admin. It must succeed. */
    Slipway.Outcome cli(String... arguments) {
        return cli(0, arguments);
    }

    Slipway.Outcome cli(int exitCode, String... arguments) {
        Path config = folder.resolve("client");
        if (!Files.exists(config)) {
            cli(config, 0, "cluster", "add", "prod", door().toString(), "--fingerprint", ca.fingerprint());
        }
        return cli(config, exitCode, arguments);
    }

    private Slipway.Outcome cli(Path config, int exitCode, String... arguments) {
        Map<String, String> environment =
                Map.of("SLIPWAY_CONFIG", config.toString(), "SLIPWAY_URL", door().toString(), "SLIPWAY_TOKEN", login);
        Slipway.Outcome outcome = Slipway.run(environment, Duration.ofMinutes(5), arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isEqualTo(exitCode);
        return outcome;
    }

    private RoleProcess process(String role, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("role", role);
        settings.putAll(role.equals("agent") ? ofAgent : Map.of());
        host.ifPresent(any -> settings.put("host", address));
        settings.put("tls-folder", folder.resolve("tls-" + role).toString());
        RoleProcess made = new RoleProcess(role, folder, role, settings).on(host);
        processes.add(made);
        return made.start();
    }

    private void startMaster(String certificateValidity) throws IOException {
        Path admin = folder.resolve("initial-admin");
        Files.writeString(admin, "admin:" + ADMIN_HASH + "\n");
        ca = ClusterCa.create(folder.resolve("ca"), "prod", Clock.system());
        ca.issueMaster("m1", List.of(address), YEAR).write(folder.resolve("tls-master"));
        Map<String, String> settings = new HashMap<>(Map.of(
                "port",
                String.valueOf(doorPort),
                "cluster-id",
                "prod",
                "member-id",
                "m1",
                "members",
                "m1@" + address + ":" + logPort,
                "agent-certificate-validity",
                certificateValidity,
                "initial-admin-file",
                admin.toString()));
        process("master", settings);
    }

    private void startAgent(String token, String resources) throws IOException {
        Path file = folder.resolve("join-token");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, token);
        process(
                "agent",
                Map.of(
                        "port", String.valueOf(agentPort),
                        "task-port", String.valueOf(taskPort),
                        "masters", door().toString(),
                        "join-token-file", file.toString(),
                        "ca-fingerprint", ca.fingerprint(),
                        "resources", resources));
    }

    URI door() {
        return URI.create("https://" + address + ":" + doorPort);
    }

    NodeTls node(String role) {
        return NodeTls.open(
                folder.resolve("tls-" + role),
                new TlsFolder.Wanted(
                        Peer.Role.valueOf(role.toUpperCase(java.util.Locale.ROOT)), false, Optional.empty(), List.of()),
                Optional.empty(),
                Clock.system());
    }

    HttpResponse.Full ask(HttpRequest request) {
        return new NetworkTransport(
                        door(), SOON, SOON, Optional.of(node("master").context(Set.of(Peer.Role.MASTER))))
                .send(
                        login.isEmpty()
                                ? request
                                : request.withHeaders(request.headers().with("Authorization", "token=" + login)))
                .orTimeout(90, TimeUnit.SECONDS)
                .join();
    }

    /** A token; null until there is the first admin. */
    private String logIn() {
        String body = "{\"uid\":\"admin\",\"password\":\"" + ADMIN_PASSWORD + "\"}";
        HttpResponse.Full answer = ask(HttpRequest.json("POST", "/acs/api/v1/auth/login", body));
        return answer.status() == 200 ? json(answer).path("token").asText() : null;
    }

    private static JsonNode json(HttpResponse.Full answer) {
        try {
            return Slipway.JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new AssertionError(answer.text(), e);
        }
    }

    @Override
    public void close() {
        processes.forEach(RoleProcess::close);
        TaskProcesses.endAllBelow(folder);
    }

    /** A shell of the first admin. */
    TypedCommands shell() {
        cli("cluster", "list");
        return new TypedCommands(
                folder,
                Map.of(
                        "SLIPWAY_CONFIG",
                        folder.resolve("client").toString(),
                        "SLIPWAY_URL",
                        door().toString(),
                        "SLIPWAY_TOKEN",
                        login));
    }
}
