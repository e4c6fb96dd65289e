package io.slipway.agent.http;

import io.slipway.agent.executor.ExecutorPort;
import io.slipway.agent.task.ExecutorLink;
import io.slipway.agent.task.TaskExecutors;
import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.executor.ExecutorCall;
import io.slipway.mesosapi.executor.ExecutorEvent;
import io.slipway.mesosapi.json.ExecutorApiJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.loop.EventLoop;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The executor API v1. Thread-safe.
 *
 * @param loop owns {@code executors}
 * @param needsToken whether a request without a token is refused; one with a wrong token, or for a confined executor,
 *     always is
 */
public record ExecutorApi(
        EventLoop loop, TaskExecutors executors, ExecutorPort port, Supplier<AgentInfo> agent, boolean needsToken)
        implements HttpHandler {
    private static final Set<String> PATHS = Set.of("/api/v1/executor", "/slave(1)/api/v1/executor");

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        if (!PATHS.contains(request.path()) || !request.method().equals("POST")) {
            return CompletableFuture.completedStage(HttpResponse.text(
                    PATHS.contains(request.path()) ? 405 : 404, "This port serves only POST /api/v1/executor"));
        }
        try {
            ExecutorApiJson.Sent sent = ExecutorApiJson.call(Format.body(request, MessageType.EXECUTOR_CALL));
            Format format = sent.call() instanceof ExecutorCall.Subscribe ? Format.accepted(request) : Format.JSON;
            return CompletableFuture.supplyAsync(() -> answer(request, sent, format), loop);
        } catch (Refusal refusal) {
            return CompletableFuture.completedStage(refusal.response());
        } catch (JsonException e) {
            return CompletableFuture.completedStage(
                    HttpResponse.text(400, "Failed to validate executor::Call: " + e.getMessage()));
        }
    }

    private HttpResponse answer(HttpRequest request, ExecutorApiJson.Sent sent, Format format) {
        ExecutorLink link = executors.find(sent.framework(), sent.executor()).orElse(null);
        if (link == null) {
            return HttpResponse.text(
                    400,
                    "Executor cannot be found: this agent runs no executor " + sent.executor() + " of framework "
                            + sent.framework());
        }
        if (!isAuthentic(request, link)) {
            return HttpResponse.text(
                    401, "Send 'Authorization: Bearer' with the value of $MESOS_EXECUTOR_AUTHENTICATION_TOKEN");
        }
        if (sent.call() instanceof ExecutorCall.Subscribe subscribe) {
            return new HttpResponse.Stream(200, Headers.of("Content-Type", format.mediaType()), sink -> {
                Stream stream = new Stream(sink, format);
                loop.execute(() -> link.subscribed(stream, subscribe, agent.get()));
                sink.onClose(() -> disconnected(link, stream));
            });
        }
        if (!link.isSubscribed()) {
            return HttpResponse.text(403, "Executor is not subscribed");
        }
        if (sent.call() instanceof ExecutorCall.Update update) {
            link.update(update.status());
        } else if (sent.call() instanceof ExecutorCall.Message message) {
            link.forward(message.data());
        }
        return HttpResponse.empty(202);
    }

    private void disconnected(ExecutorLink link, Stream stream) {
        try {
            loop.execute(() -> link.disconnected(stream));
        } catch (java.util.concurrent.RejectedExecutionException e) {
            return; // the agent is closing
        }
    }

    private boolean isAuthentic(HttpRequest request, ExecutorLink link) {
        Optional<String> shown =
                request.headers().first("Authorization").map(field -> field.replaceFirst("(?i)^bearer +", ""));
        return shown.isEmpty()
                ? !needsToken && !link.isConfined()
                : port.token(link.container())
                        .filter(token -> new BearerToken(token).isSameAs(shown.get()))
                        .isPresent();
    }

    private record Stream(HttpResponse.StreamSink sink, Format format) implements ExecutorLink.Connection {
        @Override
        public void send(ExecutorEvent event) {
            sink.send(format.record(MessageType.EXECUTOR_EVENT, ExecutorApiJson.event(event)));
        }

        @Override
        public void close() {
            sink.close();
        }
    }
}
