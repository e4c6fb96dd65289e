package io.slipway.frontdoor;

import io.slipway.access.http.Callers;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.RetryResponses;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.NotLeadingException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Checks requests for secrets that an agent sends on behalf of a task: the agent must run that task. Otherwise one
 * agent's certificate would give access to the secrets of all apps. Agents without certificates are trusted.
 * Thread-safe.
 *
 * @param runs whether the agent with this name runs a task; empty until the agent has registered with a new master
 * @param store the secret store
 */
public record TaskSecrets(BiFunction<String, TaskId, CompletableFuture<Optional<Boolean>>> runs, HttpHandler store)
        implements HttpHandler {
    /** The agent whose certificate the first master has checked. The header is accepted only from masters. */
    private static final String AGENT = "X-Slipway-Agent";

    private static final int TRIES = 20;
    private static final Executor PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    /** Adds the name of the agent that sent the request, and removes such a name if the sender is not a master. */
    static HttpRequest withAgent(HttpRequest request) {
        Optional<Peer> peer = request.peer();
        boolean forwarded =
                peer.filter(known -> known.role() == Peer.Role.MASTER).isPresent();
        Optional<Peer> agent = peer.filter(known -> known.role() == Peer.Role.AGENT);
        if (forwarded || (agent.isEmpty() && request.headers().first(AGENT).isEmpty())) {
            return request;
        }
        return request.withHeaders(Headers.gather(to -> {
            request.headers().forEach((name, value) -> {
                if (!name.equalsIgnoreCase(AGENT)) {
                    to.accept(name, value);
                }
            });
            agent.ifPresent(known -> to.accept(AGENT, known.name()));
        }));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        Optional<String> task = request.headers().first(Callers.TASK);
        Optional<String> agent = request.headers().first(AGENT);
        if (task.isEmpty() || agent.isEmpty()) {
            return store.handle(request);
        }
        return awaitAnswer(agent.get(), new TaskId(task.get()), TRIES)
                .exceptionally(TaskSecrets::unknownIfNotLeading)
                .thenCompose(has -> {
                    if (has.isPresent() && has.get()) {
                        return store.handle(request).<HttpResponse>thenApply(answer -> answer);
                    }
                    return CompletableFuture.completedFuture(
                            has.isPresent()
                                    ? HttpResponse.message(
                                            403,
                                            "agent " + agent.get() + " does not run task " + task.get()
                                                    + ", so it gets no secrets")
                                    : RetryResponses.retryLater(
                                            "agent " + agent.get() + " has not registered with this master yet"));
                });
    }

    private static Optional<Boolean> unknownIfNotLeading(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof NotLeadingException) {
            return Optional.empty();
        }
        throw new CompletionException(cause);
    }

    /** Repeats the question, because agents register with a new master within seconds. */
    private CompletableFuture<Optional<Boolean>> awaitAnswer(String agent, TaskId task, int tries) {
        return runs.apply(agent, task)
                .thenCompose(has -> has.isPresent() || tries <= 1
                        ? CompletableFuture.completedFuture(has)
                        : CompletableFuture.supplyAsync(() -> tries - 1, PAUSE)
                                .thenCompose(left -> awaitAnswer(agent, task, left)));
    }
}
