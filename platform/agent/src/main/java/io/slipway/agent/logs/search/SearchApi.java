package io.slipway.agent.logs.search;

import io.slipway.agent.logs.TaskOutput;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Where masters send a {@link LogQuery}. It limits what searches take from the tasks of the node. Thread-safe. */
public final class SearchApi {
    /** Only for POST: the front door lets all users GET what it does not know of an agent. */
    public static final String PATH = "/logs/search";

    /** For the query of a group. */
    public static final String GROUP_PATH = PATH + "/group";

    private static final Duration TIME_MAX = Duration.ofSeconds(5);
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final TaskOutputs outputs;
    private final Optional<TaskOutput> agentLog;
    private final String node;
    private final Clock clock;
    private final Semaphore scans = new Semaphore(2, true);
    private final Semaphore tails = new Semaphore(2, true);

    /** @param node the agent's host name */
    public SearchApi(TaskOutputs outputs, Optional<Path> agentLog, String node, Clock clock) {
        this.outputs = outputs;
        this.agentLog = agentLog.map(outputs::ofAgent);
        this.node = node;
        this.clock = clock;
    }

    /** Adds its route. */
    public void register(Router router) {
        for (String route : List.of(PATH, GROUP_PATH)) {
            router.on(
                    "POST",
                    route,
                    (request, path) -> CompletableFuture.supplyAsync(() -> answer(request), Blocking.THREADS));
        }
    }

    private HttpResponse answer(HttpRequest request) {
        try {
            LogQuery query = JsonCodec.PLAIN.read(request.body(), LogQuery.class);
            Semaphore turns = query.filter().grep().isEmpty() ? tails : scans;
            if (!turns.tryAcquire(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                return HttpResponse.message(503, "the agent is busy with other searches; try again");
            }
            try {
                long end = clock.nanoTime() + TIME_MAX.toNanos();
                return HttpResponse.json(
                        200,
                        JsonCodec.PLAIN.bytes(new LogSearch(query, node, () -> clock.nanoTime() - end > 0)
                                .run(outputs, agentLog, clock.now())));
            } finally {
                turns.release();
            }
        } catch (IllegalArgumentException e) {
            return HttpResponse.message(400, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return HttpResponse.message(503, "the agent is stopping");
        }
    }
}
