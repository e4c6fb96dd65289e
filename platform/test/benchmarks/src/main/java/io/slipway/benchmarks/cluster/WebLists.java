package io.slipway.benchmarks.cluster;

import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.events.EventFile;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.jobs.state.JobsState;
import io.slipway.overview.OverviewApi;
import io.slipway.overview.Sources;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * What the web UI asks of a large cluster, without the network: pages of its lists, how soon the stream reports a
 * change, and what an idle stream costs. Each app has one task on a simulated agent.
 *
 * <p>Arguments: {@code [--json] [apps (10000)] [agents (10000)]}.
 */
public final class WebLists {
    private static final String API = "/slipway/v1/overview";
    private static final int ROUNDS = 21;
    private static final int IDLE_SECONDS = 40;

    private WebLists() {}

    /** Runs it. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Arguments given = Arguments.of(arguments, 10_000, 10_000);
        Path folder = Files.createTempDirectory("slipway-lists");
        Metrics metrics = new Metrics();
        try (Fleet fleet = new Fleet();
                Members members = new Members(folder, 1);
                ThreadEventLoop loop = ControlPlane.loop("overview");
                EventFile events = EventFile.open(folder, 1 << 20, Clock.system(), metrics)) {
            ControlPlane leader = members.startAll();
            members.addTo(fleet);
            fleet.start(given.number(1), "cpus:16;mem:65536");
            Waiting.until("all agents are in", () -> fleet.registered() == given.number(1));
            var _ = leader.apps(given.number(0), 1).join();
            Waiting.untilSeen(
                    "all apps run",
                    () -> leader.running() >= given.number(0)
                            && leader.scheduler().snapshot().active().isEmpty());
            Sources sources = new Sources(
                    leader.scheduler()::snapshot,
                    leader.scheduler()::onSnapshot,
                    leader.master()::view,
                    () -> CompletableFuture.completedFuture(new JobsState(null, PersistentMap.of())),
                    events,
                    new WatchedWrites(),
                    new Router());
            CompletableFuture<HttpHandler> api = new CompletableFuture<>();
            api.complete(new OverviewApi(
                    new ComponentContext(loop, Ids.secure(), metrics),
                    sources,
                    new LoopbackTransport(request -> api.join().handle(request))));
            stream(api.join(), leader, loop);
            lists(api.join(), given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private static void lists(HttpHandler api, boolean json) {
        double slowest = 0;
        for (String path : List.of(
                "/services",
                "/services?sort=-changed",
                "/services?q=app-99",
                "/nodes",
                "/nodes?sort=-cpusUsed",
                "/nodes?q=10.0.3.",
                "/search?q=99",
                "")) {
            double[] millis = new double[ROUNDS];
            for (int i = -ROUNDS; i < ROUNDS; i++) { // the first half warms up
                long begin = System.nanoTime();
                if (ask(api, path).status() != 200) {
                    throw new IllegalStateException(path + " has failed");
                }
                millis[Math.max(0, i)] = (System.nanoTime() - begin) / 1e6;
            }
            System.out.printf(Locale.ROOT, "%s: %.1f ms%n", path.isEmpty() ? "dashboard" : path, Result.median(millis));
            slowest = Math.max(slowest, Result.median(millis));
        }
        new Result("the slowest list", slowest, "ms", "the target", 100).print(json);
    }

    private static HttpResponse ask(HttpHandler api, String path) {
        return api.handle(HttpRequest.get(API + path)).toCompletableFuture().join();
    }

    private static void stream(HttpHandler api, ControlPlane leader, EventLoop loop) throws InterruptedException {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        ((HttpResponse.Stream) ask(api, "/stream")).body().open(new HttpResponse.StreamSink() {
            @Override
            public boolean send(byte[] piece) {
                return events.add(new String(piece, StandardCharsets.UTF_8));
            }

            @Override
            public void close() {}

            @Override
            public void onClose(Runnable action) {}
        });
        String unusedFirst = events.take();
        double slowest = 0;
        for (int i = 0; i < ROUNDS; i++) {
            long begin = System.nanoTime();
            var _ = leader.write("new-" + i);
            String event = "";
            while (!event.contains("/new-" + i + "\"")) {
                event = events.take();
            }
            slowest = Math.max(slowest, (System.nanoTime() - begin) / 1e6);
        }
        new Result("from a request to its event, at most", slowest, "ms", "the target", 1000).print(false);
        TimeUnit.SECONDS.sleep(1);
        long before = processorNanos(loop);
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double millisPerSecond = (processorNanos(loop) - before) / 1e6 / IDLE_SECONDS;
        new Result("idle streams", millisPerSecond, "ms/s", "0.1 % of a core", 1).print(false);
    }

    private static long processorNanos(EventLoop loop) {
        return CompletableFuture.supplyAsync(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, loop)
                .join();
    }
}
