package io.slipway.benchmarks.cluster;

import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * The rate of launches, and the API of a large cluster while it is busy, on one master with simulated agents. The API
 * is called without a network. The reference is the best published rate of Kubernetes.
 *
 * <p>Arguments: {@code [--json] [apps (5000)] [instances of each (10)]}.
 */
public final class LargeCluster {
    private static final int AGENTS = 100;
    private static final int LAUNCHES = 1000;
    private static final int ROUNDS = 15;
    private static final int CALLS = 2000;
    private static final double KUBERNETES = 1000;

    private final MarathonApi api;

    private LargeCluster(MarathonApi api) {
        this.api = api;
    }

    /** Runs it. */
    public static void main(String[] arguments) throws IOException {
        Arguments given = Arguments.of(arguments, 5000, 10);
        int apps = given.number(0);
        int instances = apps * given.number(1);
        Path folder = Files.createTempDirectory("slipway-large");
        try (Members members = new Members(folder, 1);
                Fleet fleet = new Fleet();
                ThreadEventLoop events = ControlPlane.loop("events")) {
            ControlPlane leader = members.startAll();
            members.addTo(fleet);
            int each = Math.max(instances, LAUNCHES) / AGENTS + 1;
            fleet.start(AGENTS, "cpus:" + (1 + each / 50.0) + ";mem:" + 32 * each);
            Waiting.until("all agents are in", () -> fleet.registered() == AGENTS);
            Metrics metrics = new Metrics();
            LargeCluster cluster = new LargeCluster(new MarathonApi(
                    leader.api(),
                    new EventHub(events, metrics, "benchmark"),
                    new ServerInfo(Build.VERSION, "127.0.0.1:7070", 7070, false, "marathon", "*", 0),
                    metrics,
                    Clock.system()));
            double rate = cluster.launchRate(leader, fleet);
            leader.apps(apps, given.number(1)).join();
            Waiting.untilSeen(
                    "all run",
                    () -> leader.running() >= instances
                            && leader.api().snapshot().deployments().isEmpty());
            cluster.latencies(apps, instances);
            new Result("launches", rate, "per second", "Kubernetes, as published", KUBERNETES).print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    /** From the request until the agents have all tasks. The first round is with cold code. */
    private double launchRate(ControlPlane leader, Fleet fleet) {
        double[] rates = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            int all = fleet.started() + LAUNCHES;
            long begin = System.nanoTime();
            var unused = leader.apps(1, LAUNCHES);
            Waiting.until("all are launched", () -> fleet.started() >= all);
            rates[round] = LAUNCHES * 1e9 / (System.nanoTime() - begin);
            Waiting.until(
                    "they run", () -> leader.api().snapshot().deployments().isEmpty());
            call("DELETE", "/v2/apps/app-0", "");
            Waiting.until(
                    "they have ended",
                    () -> leader.api().snapshot().deployments().isEmpty());
        }
        System.out.printf(
                "0 to %,d instances: %,.0f launches/s at first, median %,.0f%n",
                LAUNCHES, rates[0], Result.median(rates));
        return Result.median(rates);
    }

    private void latencies(int apps, int instances) {
        AtomicBoolean reading = new AtomicBoolean(true);
        CompletableFuture<Integer> trees = CompletableFuture.supplyAsync(
                () -> {
                    int count = 0;
                    for (; reading.get(); count++) {
                        call("GET", "/v2/groups", "");
                    }
                    return count;
                },
                Blocking.THREADS);
        double read = p99(number -> call("GET", "/v2/apps/app-" + number % apps, ""));
        reading.set(false);
        System.out.printf("GET of one app: p99 %.1f ms, beside %d GETs of all groups%n", read, trees.join());
        double update = p99(number ->
                call("PUT", "/v2/apps/app-" + number % apps + "?force=true", "{\"cmd\":\"sleep " + number + "\"}"));
        System.gc();
        long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        System.out.printf(
                "update of one app: p99 %.1f ms; heap with %,d apps and %,d instances: %,d MiB%n",
                update, apps, instances, heap >> 20);
    }

    /** Of calls with pauses between them, after as many to warm up. */
    private static double p99(IntConsumer call) {
        double[] times = new double[2 * CALLS];
        for (int number = 0; number < times.length; number++) {
            LockSupport.parkNanos(5_000_000);
            long begin = System.nanoTime();
            call.accept(number);
            times[number] = (System.nanoTime() - begin) / 1e6;
        }
        Arrays.sort(times, CALLS, times.length);
        return times[CALLS + CALLS * 99 / 100];
    }

    private void call(String method, String path, String body) {
        HttpResponse response = api.handle(HttpRequest.json(method, path, body))
                .toCompletableFuture()
                .join();
        if (response.status() != 200) {
            throw new IllegalStateException(method + " " + path + ": " + response.status());
        }
    }
}
