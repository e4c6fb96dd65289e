package io.slipway.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Limits the heap memory that requests use together. It estimates the memory of each request from its JSON ({@link
 * JsonCost}) and from the size of earlier responses ({@link ResponseSizes}).
 *
 * <p>Light requests, which are nearly all, run immediately on the caller's thread. Heavy ones run on separate threads,
 * so that light ones do not wait behind them, and only when there is memory for them. Until then they wait in a queue,
 * and get 429 after a while. A request that needs more than the limit gets 413 and is not parsed. Thread-safe.
 *
 * <p>INVARIANT: {@code light} and {@code heavy} are the memory reserved for the running requests of each kind.
 */
public final class MemoryGate implements HttpHandler {
    /** Requests that need more are heavy. */
    static final long LIGHT_BYTES = 1 << 20;

    /** The memory for a response, relative to its size: the tree that it is written from, and copies. */
    private static final int ANSWER_COST = 8;

    private static final int WAITING_MAX = 500;

    private final HttpHandler handler;
    private final long share;
    private final Duration patience;
    private final Executor threads;
    private final ResponseSizes sizes = new ResponseSizes();
    private final Object lock = new Object();
    private final ArrayDeque<Waiting> line = new ArrayDeque<>();
    private long light;
    private long heavy;

    /**
     * A heavy request in the queue.
     *
     * @param question identifies equal requests; empty if the request is not just a query
     * @param admitted completed with false if it has waited too long
     */
    private record Waiting(
            long cost, String question, CompletableFuture<Boolean> admitted, CompletableFuture<HttpResponse> answer) {}

    /**
     * Wraps {@code handler}.
     *
     * @param handler must not fail: put a {@link SafeHandler} in between
     * @param share the heap memory for all requests, in bytes
     * @param patience how long a heavy request can wait
     * @param threads run heavy requests
     */
    public MemoryGate(HttpHandler handler, long share, Duration patience, Executor threads) {
        this.handler = handler;
        this.share = share;
        this.patience = patience;
        this.threads = threads;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        long body = JsonCost.of(request.body());
        if (body > share) {
            return CompletableFuture.completedFuture(tooMuch(request.body().length, body));
        }
        long cost = Math.min(share, body + (long) ANSWER_COST * sizes.expected(request));
        if (cost > LIGHT_BYTES) {
            return heavy(request, cost);
        }
        if (!enter(cost)) {
            return CompletableFuture.completedFuture(busy());
        }
        return inside(request, cost);
    }

    private CompletionStage<HttpResponse> heavy(HttpRequest request, long cost) {
        Waiting waiting = new Waiting(cost, question(request), new CompletableFuture<>(), new CompletableFuture<>());
        synchronized (lock) {
            for (Waiting other : line) {
                if (!waiting.question.isEmpty() && waiting.question.equals(other.question)) {
                    return other.answer.thenCompose(answer -> shared(request, cost, answer));
                }
            }
            if (line.size() >= WAITING_MAX) {
                return CompletableFuture.completedFuture(busy());
            }
            line.add(waiting);
        }
        CompletableFuture<HttpResponse> unusedAnswer = waiting.admitted
                .thenComposeAsync(
                        admitted -> admitted ? inside(request, cost) : CompletableFuture.completedFuture(busy()),
                        threads)
                .exceptionally(stopping -> busy())
                .whenComplete((answer, none) -> waiting.answer.complete(answer));
        admit();
        CompletableFuture<Void> unusedEnd = waiting.admitted
                .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(admitted -> {
                    if (!admitted) {
                        giveUp(waiting);
                    }
                });
        return waiting.answer;
    }

    /**
     * Equal queries share one response while one of them is waiting. It is created after all of them have arrived, so
     * none gets outdated data.
     */
    private static String question(HttpRequest request) {
        if (!request.method().equals("GET") || request.body().length > 0) {
            return "";
        }
        StringBuilder text = new StringBuilder(request.path())
                .append('?')
                .append(request.query().values())
                .append(request.peer());
        request.headers().forEach((name, value) -> {
            if (!name.equalsIgnoreCase(RequestIds.FIELD)) {
                text.append('\n').append(name).append(':').append(value);
            }
        });
        return text.toString();
    }

    private CompletionStage<HttpResponse> shared(HttpRequest request, long cost, HttpResponse answer) {
        return answer instanceof HttpResponse.Full ? CompletableFuture.completedFuture(answer) : heavy(request, cost);
    }

    private CompletionStage<HttpResponse> inside(HttpRequest request, long cost) {
        return handler.handle(request).thenApply(answer -> {
            sizes.answered(request, answer);
            leave(cost);
            return answer;
        });
    }

    private void giveUp(Waiting waiting) {
        synchronized (lock) {
            line.remove(waiting);
        }
        admit();
    }

    /** A quarter of the limit is added for light requests only, so that heavy ones cannot block them. */
    private boolean enter(long cost) {
        if (cost == 0) {
            return true;
        }
        synchronized (lock) {
            if (light + cost > share / 4) {
                return false;
            }
            light += cost;
            return true;
        }
    }

    private void leave(long cost) {
        if (cost == 0) {
            return;
        }
        synchronized (lock) {
            if (cost <= LIGHT_BYTES) {
                light -= cost;
                return;
            }
            heavy -= cost;
        }
        admit();
    }

    /** Starts the next requests in the queue, as long as there is memory. */
    private void admit() {
        List<Waiting> next = new ArrayList<>();
        synchronized (lock) {
            while (!line.isEmpty()) {
                Waiting first = line.element();
                if (heavy + first.cost > share) {
                    break;
                }
                line.remove();
                heavy += first.cost;
                next.add(first);
            }
        }
        next.stream().filter(admitted -> !admitted.admitted.complete(true)).forEach(late -> leave(late.cost));
    }

    private HttpResponse tooMuch(int bytes, long cost) {
        return HttpResponse.message(
                413,
                "the request has too many values: its " + bytes + " bytes would need about " + (cost >> 20)
                        + " MiB of memory, and the limit is " + (share >> 20) + " MiB. Split the request");
    }

    private static HttpResponse busy() {
        return Overload.answer("other large requests use all available memory");
    }
}
