package io.slipway.node.agent;

import io.slipway.access.http.Callers;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.mesosapi.TaskId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Authenticates the tasks of an agent before their requests are forwarded to the masters. A task sends the token that
 * it got at its start. A name with a password (HTTP Basic) is a user, whom the masters authenticate. Everybody else
 * gets 401.
 *
 * <p>A forwarded request names the task and contains no other credentials, with one exception: a task that needs more
 * than read access sends the token of a service account in {@value #ACCOUNT}.
 *
 * @param tasks finds the running task with a token
 * @param masters forwards to the masters
 */
record TaskTokenAuth(Function<String, CompletableFuture<Optional<TaskId>>> tasks, HttpHandler masters)
        implements HttpHandler {
    /** The masters get its value as {@code Authorization}. */
    static final String ACCOUNT = "X-Slipway-Account";

    private static final List<String> SCHEMES = List.of("token=", "bearer ");
    private static final Set<String> NOT_FORWARDED =
            Set.of("authorization", "cookie", Callers.TASK.toLowerCase(Locale.ROOT), ACCOUNT.toLowerCase(Locale.ROOT));

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        Optional<String> token = token(request.headers());
        if (token.isEmpty() && isBasic(request.headers())) {
            return masters.handle(forwarded(Optional.empty(), field(request.headers()), request));
        }
        if (token.isEmpty()) {
            return CompletableFuture.completedFuture(refusal("a task must send its token, and this request has none"));
        }
        return tasks.apply(token.get())
                .thenCompose(task -> masters.handle(forwarded(task, "token=" + token.get(), request))
                        .<HttpResponse>thenApply(answer -> answer));
    }

    private static String field(Headers headers) {
        return headers.first("Authorization").orElse("");
    }

    private static boolean isBasic(Headers headers) {
        return field(headers).toLowerCase(Locale.ROOT).startsWith("basic ");
    }

    static Optional<String> token(Headers headers) {
        String field = field(headers);
        return SCHEMES.stream()
                .filter(scheme -> field.toLowerCase(Locale.ROOT).startsWith(scheme))
                .findFirst()
                .map(scheme -> field.substring(scheme.length()).strip());
    }

    /** On behalf of the task; without one, the masters authenticate the client by {@code field} as usual. */
    static HttpRequest forwarded(Optional<TaskId> task, String field, HttpRequest request) {
        return request.withHeaders(Headers.gather(to -> {
            request.headers().forEach((name, value) -> {
                if (!NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT))) {
                    to.accept(name, value);
                }
            });
            task.ifPresentOrElse(
                    known -> {
                        to.accept(Callers.TASK, known.value());
                        request.headers().first(ACCOUNT).ifPresent(account -> to.accept("Authorization", account));
                    },
                    () -> to.accept("Authorization", field));
        }));
    }

    private static HttpResponse refusal(String problem) {
        HttpResponse.Full answer = HttpResponse.message(
                401, problem + "; send 'Authorization: token=' with the value of the task's variable $SLIPWAY_TOKEN");
        return new HttpResponse.Full(401, answer.headers().with("WWW-Authenticate", "acsjwt"), answer.body());
    }
}
