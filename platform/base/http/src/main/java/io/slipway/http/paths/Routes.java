package io.slipway.http.paths;

import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.runtime.codes.CodedFailure;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.loop.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The routes of one class with their handlers. They are constants, because agents and the front door need the routes
 * without a running component.
 */
public record Routes<A>(List<Handled<A>> all) {
    /** Answers a request, under the rules of {@link io.slipway.http.HttpHandler}. */
    @FunctionalInterface
    public interface Action<A> {
        /** @param api the object that the routes are bound to */
        CompletionStage<? extends HttpResponse> handle(A api, HttpRequest request, PathParameters path);
    }

    /** A route with its handler. */
    public record Handled<A>(Route route, Action<A> action) {}

    /** Their order does not matter: the most specific template is used. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <A> Routes<A> of(Handled<A>... all) {
        return new Routes<>(List.of(all));
    }

    /** Returns a router that lets {@code api} answer these routes. */
    public Router router(A api) {
        return addTo(new Router(), api);
    }

    /** Adds them to a router, and returns that. */
    public Router addTo(Router router, A api) {
        for (Handled<A> one : all) {
            for (String method : one.route.methods()) {
                router.routes()
                        .add(
                                method,
                                one.route.template(),
                                one.route.exclusive(),
                                (request, path) -> answered(router, () -> one.action.handle(api, request, path)));
            }
        }
        return router;
    }

    /** Runs an action, and answers its failure as the router or {@link #answerTo} says. */
    public static CompletionStage<HttpResponse> answered(
            Router router, Supplier<CompletionStage<? extends HttpResponse>> action) {
        CompletionStage<? extends HttpResponse> answer;
        try {
            answer = action.get();
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.handle((response, failure) -> failure == null
                ? response
                : router.answerTo(Failures.cause(failure)).orElseGet(() -> answerTo(failure)));
    }

    /** The response to an {@link HttpError} or a {@link CodedFailure}. Other failures are thrown again. */
    public static HttpResponse answerTo(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof HttpError error) {
            return error.answer();
        }
        if (!(cause instanceof CodedFailure coded)) {
            throw new CompletionException(cause);
        }
        return coded.code() == ErrorCode.NOT_LEADING
                ? RetryResponses.notLeading(message)
                : coded.json()
                        .map(json -> HttpResponse.json(coded.status(), json))
                        .orElseGet(() -> HttpResponse.error(coded.status(), coded.code(), message));
    }
}
