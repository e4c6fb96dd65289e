package io.slipway.benchmarks.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.session.HttpAgentGateway;
import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.benchmarks.UpProcess;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The time from an agent's report that a task is healthy until the last node leads to it by DNS, virtual IP and edge,
 * and the same for a task that fails. The master is a process of its own; the nodes are simulated. The reference is
 * the aim.
 *
 * <p>Arguments: {@code [--json] [agents (100)] [rounds (100)] [apps (100)]}; environment: {@code SLIPWAY_ROOT}.
 */
public final class Rotation {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String ALL = "everywhere";
    private static final int INSTANCES = 10;
    private static final int WARM_UP = 10;
    private static final double AIM_MS = 1000;
    private static final long LOOK_NANOS = 5_000_000;
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than all timers on the way, so that a change meets each at any point of its period. */
    private static final int PAUSE_MS_MAX = 500;

    private final Fleet fleet;
    private final Observers observers;
    private final Random random = new Random(1);

    private Rotation(Fleet fleet, Observers observers) {
        this.fleet = fleet;
        this.observers = observers;
    }

    /** Runs it. */
    public static void main(String[] arguments) throws IOException {
        Arguments given = Arguments.of(arguments, 100, 100, 100);
        int agents = given.number(0);
        Path folder = Files.createTempDirectory("slipway-rotation");
        try (UpProcess process = UpProcess.master(folder.resolve("master"), TOKEN);
                ThreadEventLoop sessions = ControlPlane.loop("sessions");
                Fleet fleet = new Fleet()) {
            URI url = URI.create(process.url());
            HttpTransport master = new NetworkTransport(url);
            BearerToken token = new BearerToken(TOKEN);
            fleet.reaches(new HttpAgentGateway(
                    List.of(url), Optional.of(token), any -> master, sessions, Ids.secure(), Optional.empty()));
            fleet.answerHealthChecks(agents);
            fleet.start(agents, "cpus:1000;mem:1000000;ports:[20000-40000]");
            Waiting.until("all agents are in", () -> fleet.registered() == agents);
            List<JsonNode> tasks = deploy(master, fleet, given.number(2), Math.min(INSTANCES, agents));
            HttpTransport asNode = new AuthorizedTransport(
                    master, token.addTo(Headers.NONE).first("Authorization").orElseThrow());
            try (Observers observers = new Observers(url, asNode, agents)) {
                double p95 = new Rotation(fleet, observers).measure(tasks, given.number(1));
                System.out.printf(
                        Locale.ROOT,
                        "%d agents, %d tasks; load of the machine %.1f on %d cores%n",
                        agents,
                        fleet.started(),
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                        Runtime.getRuntime().availableProcessors());
                new Result("from healthy to in rotation, p95", p95, "ms", "the aim", AIM_MS).print(given.json());
            }
        } finally {
            FileTree.delete(folder);
        }
    }

    /** Returns the tasks of the observed app. Each is on another agent, whose address tells it from the rest. */
    private static List<JsonNode> deploy(HttpTransport master, Fleet fleet, int apps, int instances) {
        String definitions = IntStream.range(0, apps)
                .mapToObj(number -> """
            {"id": "/app-%1$d", "cmd": "serve", "cpus": 0.01, "mem": 16, "instances": %2$d,
             "constraints": [["hostname", "UNIQUE"]], "labels": {"HAPROXY_GROUP": "external"},
             "portDefinitions": [{"port": 0, "labels": {"VIP_0": "/app-%1$d:80"}}],
             "healthChecks": [{"protocol": "MESOS_HTTP", "maxConsecutiveFailures": 0}]}""".formatted(number, instances))
                .collect(Collectors.joining(",", "[", "]"));
        call(master, HttpRequest.json("PUT", "/v2/apps", definitions));
        Waiting.until("all tasks run", () -> fleet.started() == apps * instances);
        fleet.health(any -> true, true);
        Waiting.untilSeen(
                "all tasks are healthy",
                () -> call(master, HttpRequest.get("/v2/deployments")).isEmpty());
        return call(master, HttpRequest.get("/v2/apps/" + Observers.APP + "/tasks"))
                .path("tasks")
                .valueStream()
                .toList();
    }

    static JsonNode call(HttpTransport master, HttpRequest request) {
        HttpResponse.Full response = master.send(request).join();
        if (response.status() >= 300) {
            throw new IllegalStateException(request.path() + ": " + response.status() + " " + response.text());
        }
        return Json.parse(response.body());
    }

    private double measure(List<JsonNode> tasks, int rounds) {
        List<Map<String, Double>> out = new ArrayList<>();
        List<Map<String, Double>> in = new ArrayList<>();
        for (int round = 0; round < WARM_UP + rounds; round++) {
            JsonNode task = tasks.get(round % tasks.size());
            await(task.path("host").asText(), true);
            out.add(change(task, false));
            in.add(change(task, true));
        }
        print("out of rotation", out.subList(WARM_UP, out.size()));
        print("in rotation", in.subList(WARM_UP, in.size()));
        return percentile(in.subList(WARM_UP, in.size()), ALL, 95);
    }

    private Map<String, Double> change(JsonNode task, boolean healthy) {
        String ip = task.path("host").asText();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(PAUSE_MS_MAX));
        while (end - System.nanoTime() > 0) {
            await(ip, !healthy); // the clients of DNS go on asking
            LockSupport.parkNanos(LOOK_NANOS);
        }
        fleet.health(task.path("id").asText()::equals, healthy);
        return await(ip, healthy);
    }

    /** The milliseconds until all nodes of each kind agree. */
    private Map<String, Double> await(String ip, boolean expected) {
        long begin = System.nanoTime();
        Map<String, Double> times = new HashMap<>();
        while (true) {
            observers.byKind().forEach((kind, nodes) -> {
                if (nodes.stream().filter(node -> node.test(ip) != expected).count() == 0) { // asks all of them
                    times.putIfAbsent(kind, (System.nanoTime() - begin) / 1e6);
                }
            });
            if (times.size() == observers.byKind().size()) {
                times.put(ALL, Collections.max(times.values()));
                return times;
            } else if (System.nanoTime() - begin > LIMIT_NANOS) {
                throw new IllegalStateException("after a minute only " + times.keySet() + " know that the task on " + ip
                        + (expected ? " is healthy" : " fails"));
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private void print(String what, List<Map<String, Double>> rounds) {
        Stream.concat(observers.byKind().keySet().stream(), Stream.of(ALL))
                .forEach(kind -> System.out.printf(
                        Locale.ROOT,
                        "%s, %s: median %.0f ms, p95 %.0f ms, at most %.0f ms%n",
                        what,
                        kind,
                        percentile(rounds, kind, 50),
                        percentile(rounds, kind, 95),
                        percentile(rounds, kind, 100)));
    }

    private static double percentile(List<Map<String, Double>> rounds, String kind, int percent) {
        double[] sorted = rounds.stream()
                .mapToDouble(round -> Objects.requireNonNull(round.get(kind)))
                .sorted()
                .toArray();
        return sorted[(sorted.length * percent + 99) / 100 - 1];
    }
}
