package io.slipway.http.paths;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import java.util.List;
import java.util.concurrent.CompletionStage;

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
                                (request, path) -> one.action.handle(api, request, path));
            }
        }
        return router;
    }
}
