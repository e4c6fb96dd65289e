package io.slipway.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.access.http.AuthApi;
import io.slipway.access.http.Visitors;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.users.Directory;
import io.slipway.access.visibility.Sights;
import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.http.MarathonApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** A front door with a login, on simulated time and a log in memory. Its rooms answer with 200 and write down who came. */
public final class TestDoor {
    public static final String ADMIN = "admin";
    public static final String PASSWORD = "correct horse";

    /** What agents show that have no certificate. */
    public static final BearerToken JOIN_TOKEN = new BearerToken("0123456789abcdef");

    private static final Component OTHERS = Component.of(
                    "others",
                    "/",
                    "/package",
                    "/service",
                    "/mesos",
                    "/agent",
                    "/system",
                    "/v2/routes",
                    "/v2/later",
                    "/v2/images")
            .passes(Route.passed("GET", "/v2/images", Need.VIEW, "").shows(Shows.OPERATORS_TASKS))
            .passes(Route.passed("HEAD", "/", Need.OPEN, ""))
            .passes(Route.passed("GET", "/package/locks/{hash}", Need.OPEN, ""))
            .passes(Route.passed("GET", "/", Need.VIEW, ""))
            .passes(Route.passed("", "/service/**", Need.SERVICE, ""))
            .passes(Route.passed("GET", "/v2/routes", Need.VIEW, "").shows(Shows.ROUTES))
            .passes(Route.passed("GET", "/v2/later", Need.VIEW, ""))
            .passes(Route.passed("POST", "/package/search", Need.VIEW, ""))
            .passes(Route.passed("POST", "/package/install", Need.DEVELOP, ""))
            .passes(Route.passed("POST", "/package/repository/**", Need.OPERATE, ""))
            .passes(Route.passed("", "/mesos/api/v1/agent", Need.NODE, ""))
            .passes(Route.passed("POST", "/mesos/api/v1", Need.CALL, "").shows(Shows.MESOS_TASKS))
            .passes(Route.passed("POST", "/mesos/**", Need.OPERATE, ""))
            .passes(Route.passed("GET", "/agent/**", Need.VIEW, ""))
            .passes(Route.passed("POST", "/system/v1/masters", Need.OPERATE, ""));

    /** What requests at this door need. */
    public static final PathTable PATHS = new PathTable(
            List.of(AuthApi.COMPONENT, Secrets.COMPONENT, MarathonApi.SERVICE, OTHERS, MarathonApi.COMPONENT));

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CHEAP = 4;

    /** No two doors draw the same ids. */
    private static final AtomicInteger DOORS = new AtomicInteger();

    public final SimulatedTime time = new SimulatedTime();

    /** The requests that reached a room. */
    public final List<HttpRequest> inside = new ArrayList<>();

    /** The lines of the audit log: kind, then names and values. */
    public final List<List<String>> audit = new ArrayList<>();

    /** The events: kind, names and values. */
    public final List<String> events = new ArrayList<>();

    public TeamsView teams = TeamsView.EMPTY;
    public PolicyState policies = PolicyState.EMPTY;

    private final MemoryDisk disk = new MemoryDisk();
    private final Random random = new Random(DOORS.incrementAndGet());
    public Auth auth;

    private final Executor crypto;
    private MemoryLog log;
    private HttpHandler door;
    private HttpHandler onBehalf;
    private HttpHandler masterOnBehalf;
    private Visitors visitors;
    private Optional<String> awaited = Optional.empty();
    private HttpResponse room = HttpResponse.json(200, "{}");

    public TestDoor() {
        this(Runnable::run);
    }

    /** @param crypto creates keys and checks passwords */
    TestDoor(Executor crypto) {
        this.crypto = crypto;
        this.log = MemoryLog.single(disk);
        start();
    }

    private void start() {
        Directory.First first = Directory.First.person(ADMIN, new Passwords(CHEAP).hash(PASSWORD));
        AuthConfig config = AuthConfig.of(true, "0.1", "127.0.0.1", Optional.of(JOIN_TOKEN))
                .withFirst(Optional.of(first))
                .withPasswordCost(CHEAP)
                .withPaths(PATHS)
                .withSights(new Sights(() -> teams, () -> policies))
                .withAwaited(() -> awaited, () -> CompletableFuture.completedFuture(true));
        auth = Auth.on(
                crypto,
                TestKeys::signing,
                config,
                new ComponentContext(
                        time.newLoop("auth"),
                        new Ids(random),
                        new Metrics(),
                        (kind, fields) -> events.add(kind + " " + String.join(" ", fields))),
                log,
                new Auth.AuditLog(
                        (kind, fields) -> {
                            List<String> line = new ArrayList<>(List.of(kind));
                            line.addAll(List.of(fields));
                            audit.add(line);
                        },
                        request -> CompletableFuture.completedFuture(HttpResponse.json(200, "{\"audit\":[]}"))));
        door = auth.gate(auth.audited(request -> {
            boolean own = AuthApi.COMPONENT.prefixes().stream().anyMatch(request.path()::startsWith);
            if (own) {
                return auth.api().handle(request);
            }
            inside.add(request);
            return CompletableFuture.completedStage(room);
        }));
        HttpHandler behind = request -> {
            inside.add(request);
            return CompletableFuture.completedStage(request.method().equals("GET") ? room : HttpResponse.empty(200));
        };
        onBehalf = auth.onBehalf(behind, "");
        masterOnBehalf = auth.onBehalf(behind, "/mesos");
        visitors = auth.visitors();
        log.start();
        time.settle();
    }

    /** Who may use the services of apps. */
    public Visitors visitors() {
        return visitors;
    }

    /** The process dies and starts again on the same log. */
    public void restart() {
        log.crash();
        log = MemoryLog.single(disk);
        start();
    }

    /** From now on no master leads. */
    public void awaits(String what) {
        awaited = Optional.of(what);
    }

    /** What the rooms answer from now on. */
    public void answers(HttpResponse answer) {
        room = answer;
    }

    public HttpResponse.Full ask(HttpRequest request) {
        return answer(door, request);
    }

    /** What the scheduler answers to a part of the process that speaks for whoever sent {@code request}. */
    public HttpResponse.Full onBehalf(HttpRequest request) {
        return answer(onBehalf, request);
    }

    /** The same of the master. */
    public HttpResponse.Full masterOnBehalf(HttpRequest request) {
        return answer(masterOnBehalf, request);
    }

    /** Sends a request without waiting for its answer. */
    CompletableFuture<? extends HttpResponse> send(HttpRequest request) {
        return door.handle(request).toCompletableFuture();
    }

    /** An answer that may be of any kind. */
    public HttpResponse answer(HttpRequest request) {
        return door.handle(request).toCompletableFuture().join();
    }

    private HttpResponse.Full answer(HttpHandler handler, HttpRequest request) {
        CompletableFuture<? extends HttpResponse> answer =
                handler.handle(request).toCompletableFuture();
        time.settle();
        assertThat(answer).as("%s %s", request.method(), request.path()).isCompleted();
        return (HttpResponse.Full) answer.join();
    }

    public HttpResponse.Full ask(String token, String method, String path, String body) {
        return ask(request(token, method, path, body));
    }

    public static HttpRequest request(String token, String method, String path, String body) {
        Headers headers = Headers.of("Content-Type", "application/json");
        return HttpRequest.of(
                method,
                path,
                token.isEmpty() ? headers : headers.with("Authorization", "token=" + token),
                body.getBytes(StandardCharsets.UTF_8));
    }

    public HttpResponse.Full login(String uid, String password) {
        return ask(
                "",
                "POST",
                "/acs/api/v1/auth/login",
                JSON.createObjectNode()
                        .put("uid", uid)
                        .put("password", password)
                        .toString());
    }

    /** The token of somebody who logs in. */
    public String token(String uid, String password) {
        HttpResponse.Full answer = login(uid, password);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return json(answer).path("token").asText();
    }

    public String adminToken() {
        return token(ADMIN, PASSWORD);
    }

    /** The token of a new user with these grants, such as {@code developer /team}. */
    public String userWith(String uid, String... grants) {
        String admin = adminToken();
        String password = uid + " password";
        assertThat(ask(admin, "PUT", "/acs/api/v1/users/" + uid, "{\"password\":\"" + password + "\"}")
                        .status())
                .isEqualTo(201);
        for (String grant : grants) {
            String[] parts = grant.split(" ");
            String body = "{\"role\":\"" + parts[0] + "\",\"path\":\"" + (parts.length > 1 ? parts[1] : "/") + "\"}";
            assertThat(ask(admin, "PUT", "/acs/api/v1/users/" + uid + "/grants", body)
                            .status())
                    .isEqualTo(204);
        }
        return token(uid, password);
    }

    public static JsonNode json(HttpResponse.Full answer) {
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
