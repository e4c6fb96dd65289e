package io.slipway.routing;

import io.slipway.client.Balancers;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.JsonCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The side of a proxy in a master or an agent: a thread that always has a report under way. */
public final class TrafficReporter implements FeedFollower.Copy {
    /** Well below {@link Proxies#SILENCE}. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Source source;
    private Set<String> wanted = Set.of();
    private @Nullable CompletableFuture<List<Balancers.TaskTraffic>> coming;
    private List<Balancers.TaskTraffic> last = List.of();

    /**
     * A proxy.
     *
     * @param id tells it from all others, and from its earlier processes
     * @param used whether it leads to any task; otherwise it does not report
     * @param traffic what it knows of some tasks
     */
    public record Source(
            String id,
            String host,
            ProxyKind kind,
            BooleanSupplier used,
            Function<Set<String>, CompletableFuture<Map<String, TaskTraffic>>> traffic) {}

    private TrafficReporter(Source source) {
        this.source = source;
    }

    /** @param masters the likely leader first; they may take more than 5 s to respond */
    public static FeedFollower start(Source source, Supplier<List<Supplier<HttpTransport>>> masters) {
        return new FeedFollower("traffic-reports", masters, new TrafficReporter(source));
    }

    @Override
    public boolean isWanted() {
        return !wanted.isEmpty() || source.used().getAsBoolean();
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.json(
                "POST", TrafficApi.NODE, JsonCodec.PLAIN.tree(report()).toString());
    }

    @Override
    public void accept(byte[] page) {
        wanted = Set.copyOf(JsonCodec.PLAIN.read(page, Balancers.Wanted.class).tasks());
    }

    private Balancers.Report report() {
        return new Balancers.Report(
                source.id(),
                source.host(),
                Optional.of(source.kind().name()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                tasks(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /**
     * A busy proxy repeats its last report. A silent one would count as gone, and its tasks be stopped under it.
     */
    private List<Balancers.TaskTraffic> tasks() {
        CompletableFuture<List<Balancers.TaskTraffic>> asked = coming == null ? ask(wanted) : coming;
        coming = null;
        last = asked.copy()
                .completeOnTimeout(last, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!asked.isDone()) {
            coming = asked;
        }
        return last;
    }

    private CompletableFuture<List<Balancers.TaskTraffic>> ask(Set<String> tasks) {
        CompletableFuture<Map<String, TaskTraffic>> answer = tasks.isEmpty()
                ? CompletableFuture.completedFuture(Map.of())
                : source.traffic().apply(tasks);
        return answer.thenApply(known -> tasks.stream()
                .map(task -> traffic(task, known.getOrDefault(task, TaskTraffic.NONE)))
                .toList());
    }

    private static Balancers.TaskTraffic traffic(String task, TaskTraffic traffic) {
        Counts counts = traffic.counts();
        return new Balancers.TaskTraffic(
                task, (long) traffic.weight(), traffic.open(), counts.requests(), counts.errors(), counts.millis());
    }
}
