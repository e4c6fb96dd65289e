package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.alerts.http.AlertsApi;
import io.slipway.alerts.message.Message;
import io.slipway.alerts.message.Origin;
import io.slipway.alerts.state.Alert;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The real shell, core and API on simulated time, with receivers that can be slow or down. */
final class SimulatedAlerts {
    static final Origin ORIGIN = new Origin("plant", "https://10.0.0.1:7070/ui/");

    final SimulatedTime time = new SimulatedTime();
    final Map<String, Problem> problems = new TreeMap<>();
    final Map<String, Problem> causes = new TreeMap<>();
    final List<String> events = new ArrayList<>();
    final List<Message> attempts = new ArrayList<>();
    final Set<String> down = new HashSet<>();
    Predicate<Message> tooLarge = message -> false;
    Supplier<Optional<ProblemList>> source = this::list;
    AlertsApi.User user = AlertsApi.User.ANYBODY;
    Sight sight = Sight.ALL;
    MemoryLog log;
    Alerts alerts;

    private final List<Message> accepted = new ArrayList<>();
    private final MemoryDisk disk = new MemoryDisk();
    private final Metrics metrics = new Metrics();
    private final Random random;
    private SimulatedLoop loop;

    SimulatedAlerts(long seed) {
        random = new Random(seed);
        start();
    }

    private void start() {
        loop = time.newLoop("alerts");
        log = new MemoryLog(disk, loop, () -> Duration.ofMillis(random.nextInt(400)));
        EventLog eventLog = (kind, fields) -> events.add(kind + " " + String.join(" ", fields));
        alerts = new Alerts(
                new ComponentContext(loop, new Ids(random), metrics, eventLog),
                log,
                () -> source.get(),
                this::send,
                ORIGIN);
        log.start();
        time.settle();
    }

    /** Some of the writes in flight are lost. */
    void crash() {
        log.crash(random.nextInt(3));
        loop.crash();
        start();
    }

    Optional<ProblemList> list() {
        return Optional.of(new ProblemList(List.copyOf(problems.values()), List.of(), time.now(), causes));
    }

    private CompletableFuture<Sender.Result> send(Message message) {
        attempts.add(message);
        int status = down.contains(message.receiver().name()) ? 0 : tooLarge.test(message) ? 413 : 200;
        if (status == 200) {
            accepted.add(message);
        }
        CompletableFuture<Sender.Result> result = new CompletableFuture<>();
        var unused = time.after(
                status == 0 ? HttpSender.LIMIT : Duration.ofMillis(random.nextInt(900)),
                () -> result.complete(new Sender.Result(status, "status " + status, "", Duration.ZERO)));
        return result;
    }

    Problem begin(String path, boolean critical) {
        Problem problem = Problem.warning("down", path, "it is down", "slipway health")
                .criticalIf(critical)
                .withPath(path.startsWith("/") ? path : "")
                .withSince(time.now());
        problems.put(path, problem);
        return problem;
    }

    void pass(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
    }

    List<Message> messages(String receiver) {
        return accepted.stream()
                .filter(message -> message.receiver().name().equals(receiver))
                .toList();
    }

    List<Alert> got(String receiver) {
        return messages(receiver).stream()
                .flatMap(message -> message.alerts().stream())
                .toList();
    }

    List<String> heard(String receiver) {
        return got(receiver).stream()
                .map(alert -> alert.news() + " " + alert.problem().subject())
                .toList();
    }

    /** @param more further fields, each after a comma */
    void add(String name, String more) {
        call(200, "PUT", "/receivers/" + name, "{'url':'https://hooks.example/s3cret'" + more + "}");
    }

    /** @param body JSON with single quotes */
    String call(int status, String method, String path, String body) {
        HttpRequest request = HttpRequest.json(method, "/slipway/v1/alerts" + path, body.replace('\'', '"'));
        CompletableFuture<? extends HttpResponse> answer = new AlertsApi(
                        alerts, any -> user, team -> true, name -> false)
                .handle(request.with(Sight.class, sight))
                .toCompletableFuture();
        time.until(answer::isDone, Duration.ofMinutes(1));
        HttpResponse.Full response = (HttpResponse.Full) answer.join();
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        assertThat(response.text() + events + alerts.health()).doesNotContain("s3cret");
        return response.text();
    }

    String metrics() {
        try (metrics) {
            return metrics.scrape();
        }
    }
}
