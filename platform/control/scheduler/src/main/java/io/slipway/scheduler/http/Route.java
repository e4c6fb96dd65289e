package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.Additions;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.snapshot.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A request to one resource of the API, with its path split into parts. Repeated slashes are ignored:
 * {@code /v2/apps//a/b} and {@code /v2/apps/a/b} are the same.
 *
 * @param request the request; HEAD is treated as GET
 * @param parts the path after the resource
 */
record Route(HttpRequest request, List<String> parts) {
    /** Copies the list. */
    Route {
        parts = List.copyOf(parts);
    }

    static Route of(HttpRequest request, String resource) {
        List<String> parts = new ArrayList<>();
        for (String part : request.path().substring(resource.length()).split("/")) {
            if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return new Route(request, parts);
    }

    String method() {
        return request.method();
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** The part at {@code fromEnd}, counted from the last one as 0; empty if there are fewer parts. */
    String part(int fromEnd) {
        int index = parts.size() - 1 - fromEnd;
        return index < 0 ? "" : parts.get(index);
    }

    /** The id formed by all parts except the last {@code count}. */
    PathId id(int count) {
        return new PathId(parts.subList(0, parts.size() - count), true);
    }

    /** A response, without Slipway's additions if the client fails on them. */
    HttpResponse.Full json(int status, MarathonFields shape, JsonNode body) {
        if (client() == Additions.Client.STRICT) {
            shape.retainIn(body);
        }
        return Answers.json(status, body);
    }

    Additions.Client client() {
        return Additions.Client.of(request.headers()::first);
    }

    /** What the request keeps of the present definitions. */
    Additions additions(SchedulerApi scheduler) {
        return new Additions(client(), scheduler.snapshot().root());
    }

    /** The present state, as far as the caller sees it. */
    Snapshot seen(SchedulerApi scheduler) {
        return scheduler.snapshot().within(Sight.of(request));
    }

    boolean flag(String name, boolean otherwise) {
        return request.query().flag(name, otherwise);
    }

    SchedulerApi.Options options() {
        return options(false);
    }

    /** @param force the default of the {@code force} parameter */
    SchedulerApi.Options options(boolean force) {
        ChangeReview review = request.attached(ChangeReview.class).orElse(ChangeReview.NONE);
        return new SchedulerApi.Options(
                flag("force", force), flag("dryRun", false), IdempotencyKey.of(request), review);
    }

    /** @throws ApiError 422 when the part is not a valid time */
    Instant time(int fromEnd) {
        try {
            return Timestamps.parse(part(fromEnd));
        } catch (IllegalArgumentException e) {
            throw ApiError.unprocessable(String.valueOf(e.getMessage()));
        }
    }

    /** @throws ApiError 405 unless the method is one of {@code allowed} */
    void allow(Set<String> allowed) {
        if (!allowed.contains(method())) {
            throw new MethodNotAllowed(allowed);
        }
    }

    /** Returns {@code answer} if the method is {@code allowed}. */
    <T> T only(String allowed, Supplier<T> answer) {
        allow(Set.of(allowed));
        return answer.get();
    }
}
