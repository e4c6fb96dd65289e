package io.slipway.benchmarks;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * How long a change of one app takes in a cluster with many apps, compared with a cluster with few: from the request to
 * the response, without network and disk. Then one request creates many apps, and the longest wait of another change is
 * printed.
 *
 * <p>Arguments: {@code [--json] [APPS (10000)] [FEW (100)] [INSTANCES of each that wait (0)]}.
 */
public final class AppChange {
    private static final int ROUNDS = 400;
    private static final int IN_GROUP = 100;
    private static final int AT_ONCE = 2_000;

    private AppChange() {}

    /** Runs it. */
    public static void main(String[] arguments) {
        Arguments given = Arguments.of(arguments, 10_000, 100, 0);
        int instances = given.number(2);
        try (Cluster many = new Cluster(given.number(0), instances);
                Cluster few = new Cluster(given.number(1), instances)) {
            double[] ofMany = new double[ROUNDS];
            double[] ofFew = new double[ROUNDS];
            for (int round = -ROUNDS; round < ROUNDS; round++) { // the first ones compile the code
                double fewMicros = few.change(round);
                double manyMicros = many.change(round);
                if (round >= 0) {
                    ofFew[round] = fewMicros;
                    ofMany[round] = manyMicros;
                }
            }
            many.printStall();
            new Result(
                            "app-change-" + given.number(0),
                            Result.median(ofMany),
                            "us",
                            "with " + given.number(1) + " apps",
                            Result.median(ofFew))
                    .print(given.json());
        }
    }

    /** A scheduler with apps and no master. */
    private static final class Cluster implements AutoCloseable {
        private final Metrics metrics = new Metrics();
        private final ThreadEventLoop loop =
                new ThreadEventLoop("scheduler", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        private final ThreadEventLoop events =
                new ThreadEventLoop("events", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        private final MarathonApi api;
        private final int apps;

        Cluster(int apps, int instances) {
            this.apps = apps;
            EventHub hub = new EventHub(events, metrics, "benchmark");
            MemoryLog log = MemoryLog.single(new MemoryDisk());
            Scheduler scheduler = Scheduler.start(
                    SchedulerConfig.of("localhost", () -> "http://localhost"),
                    new ComponentContext(loop, Ids.secure(), metrics),
                    log,
                    new NoMaster(),
                    hub::publish);
            log.start();
            while (!scheduler.api().isLeading()) {
                LockSupport.parkNanos(1_000_000);
            }
            ServerInfo info = new ServerInfo(Build.VERSION, "localhost", 7070, false, "marathon", "*", 0);
            api = new MarathonApi(scheduler.api(), hub, info, metrics, Clock.system());
            for (int group = 0; group * IN_GROUP < apps; group++) {
                int size = Math.min(IN_GROUP, apps - group * IN_GROUP);
                send("POST", "/v2/groups", group("/g" + group, size, instances)).join();
            }
        }

        private static String group(String id, int apps, int instances) {
            StringBuilder body = new StringBuilder("{\"id\":\"" + id + "\",\"apps\":[");
            for (int i = 0; i < apps; i++) {
                body.append(i == 0 ? "" : ",")
                        .append("{\"id\":\"a")
                        .append(i)
                        .append("\",\"cmd\":\"sleep 1000\",\"portDefinitions\":[],"
                                + "\"env\":{\"NAME\":\"value\"},\"instances\":")
                        .append(instances)
                        .append('}');
            }
            return body.append("]}").toString();
        }

        private CompletableFuture<Integer> send(String method, String path, String body) {
            HttpRequest request = HttpRequest.of(method, path, Headers.of(), body.getBytes(StandardCharsets.UTF_8));
            return api.handle(request).toCompletableFuture().thenApply(response -> {
                if (response.status() >= 300) {
                    throw new IllegalStateException(method + " " + path + ": " + ((HttpResponse.Full) response).text());
                }
                return response.status();
            });
        }

        /** Changes one app and returns the time in microseconds. */
        double change(int round) {
            int app = Math.floorMod(round * 7919, apps);
            String path = "/v2/apps/g" + app / IN_GROUP + "/a" + app % IN_GROUP + "?force=true";
            long begin = System.nanoTime();
            send("PUT", path, "{\"env\":{\"NAME\":\"" + round + "\"}}").join();
            return (System.nanoTime() - begin) / 1e3;
        }

        /** Changes apps one after the other while one request creates many. */
        void printStall() {
            for (int i = 0; i < 3; i++) {
                String id = "/more" + i;
                long begin = System.nanoTime();
                CompletableFuture<Integer> made = send("POST", "/v2/groups", group(id, AT_ONCE, 0));
                double longest = 0;
                for (int round = 0; !made.isDone(); round++) {
                    longest = Math.max(longest, change(round) / 1e3);
                }
                double took = (System.nanoTime() - begin) / 1e6;
                System.out.printf(
                        Locale.ROOT,
                        "%d new apps in one request, with %d existing apps: %.0f ms; another change waits for %.0f"
                                + " ms at most%n",
                        AT_ONCE,
                        apps,
                        took,
                        longest);
                send("DELETE", "/v2/groups" + PathId.absolute(id) + "?force=true", "")
                        .join();
            }
        }

        @Override
        public void close() {
            loop.close();
            events.close();
        }
    }

    private static final class NoMaster implements SchedulerGateway {
        @Override
        public Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener listener) {
            return new Subscription() {
                @Override
                public void call(Call call) {
                    // there is no master
                }

                @Override
                public void close() {
                    // nothing is open
                }
            };
        }
    }
}
