package io.slipway.access.enforcement;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.policy.Baseline;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Rule;
import io.slipway.access.teams.UnixUser;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.JsonForms;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Failures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /system/v1/policies}: shows and changes policies. Thread-safe. */
public final class PolicyApi {
    private static final String PREFIX = "/system/v1/policies";

    /** The paths of this API. */
    public static final Component COMPONENT = Component.of("policies", PREFIX)
            .serves("GET", PREFIX + "/report", Need.OPERATE, "the workloads that break their policy")
            .serves("GET", PREFIX + "/**", Need.VIEW, "policies")
            .serves("POST", PREFIX, Need.ADMINISTER, "changing and enforcing policies")
            .shows(PREFIX + "(/effective)?", Shows.OWN);

    private static final JsonCodec JSON =
            new JsonCodec(JsonForms.text(PathId.class, PathId::absolute), JsonForms.text(Permit.class, Permit::parse));
    private static final List<String> FIELDS = Stream.of(PolicyChange.class.getRecordComponents())
            .map(field -> field.getName())
            .toList();

    private record Entry(PathId path, boolean confined, List<Rule> rules, int storageMb) {}

    private record All(boolean enforce, boolean hideDefinitions, List<Entry> policies) {}

    /** @param policies those at, above and below the path */
    private record Effective(
            PathId path,
            boolean enforce,
            boolean confined,
            Optional<String> user,
            int storageMb,
            List<Entry> policies,
            List<Permit> baseline) {}

    private PolicyApi() {}

    /** @param logins whether the cluster has them */
    public static HttpHandler routes(Enforcement enforcement, boolean logins) {
        if (!logins) {
            return request -> CompletableFuture.completedFuture(HttpResponse.message(
                    409,
                    "this cluster has no logins, so it has no policies;"
                            + " start it with 'slipway up --auth', or set auth = true"));
        }
        Router router = new Router();
        router.on(
                "GET",
                PREFIX,
                (request, any) -> answer(() -> CompletableFuture.completedFuture(all(enforcement.judge(), request))));
        router.on(
                "GET",
                PREFIX + "/effective",
                (request, any) ->
                        answer(() -> CompletableFuture.completedFuture(effective(enforcement.judge(), request))));
        router.on("GET", PREFIX + "/report", (request, any) -> answer(enforcement::report));
        router.on("POST", PREFIX, (request, any) -> answer(() -> enforcement.change(who(request), change(request))));
        return router;
    }

    private static Identity who(HttpRequest request) {
        return request.attached(Requester.class).orElseThrow().identity();
    }

    private static All all(Judge judge, HttpRequest request) {
        return new All(
                judge.policies().enforces(),
                judge.policies().hidesDefinitions(),
                entries(judge, PathId.ROOT, Sight.of(request)));
    }

    private static Effective effective(Judge judge, HttpRequest request) {
        PathId path = PolicyChange.path(request.query().first("path").orElse("/"));
        return new Effective(
                path,
                judge.policies().enforces(),
                judge.confines(path),
                judge.teams().unixUser(path).map(UnixUser::name),
                judge.policies().storageMb(path),
                entries(judge, path, Sight.of(request)),
                Baseline.PERMITS);
    }

    /** Rules tell what workloads ask for, so they are hidden with the definitions. */
    private static List<Entry> entries(Judge judge, PathId around, Sight sight) {
        PolicyState state = judge.policies();
        return state.policies().keySet().stream()
                .filter(path -> areRelated(path, around))
                .filter(path -> path.isRoot() || sight.sees(path.toString()))
                .map(path ->
                        new Entry(path, judge.confines(path), state.at(path).rules(), state.storageMb(path)))
                .toList();
    }

    private static boolean areRelated(PathId one, PathId other) {
        return one.isWithin(other) || other.isWithin(one);
    }

    private static PolicyChange change(HttpRequest request) {
        JsonNode body = Json.parse(request.body());
        body.fieldNames().forEachRemaining(name -> {
            if (!FIELDS.contains(name)) {
                throw ApiError.badRequest("field '" + name + "' is unknown; expected some of " + FIELDS);
            }
        });
        return JSON.read(body, PolicyChange.class);
    }

    private static <T> CompletionStage<HttpResponse> answer(Supplier<CompletableFuture<T>> work) {
        return CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .<HttpResponse>thenApply(value -> HttpResponse.json(200, JSON.bytes(value)))
                .exceptionally(PolicyApi::failure);
    }

    /** The answer to a change that was refused or interrupted; other failures are thrown again. */
    public static HttpResponse failure(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof ApiError error) {
            return HttpResponse.message(error.status(), String.valueOf(error.getMessage()));
        } else if (cause instanceof JsonException) {
            return HttpResponse.message(400, "the body is not valid: " + cause.getMessage());
        } else if (cause instanceof NotLeadingException) {
            HttpResponse.Full busy =
                    HttpResponse.message(503, "no master leads now: " + cause.getMessage() + ". Try again.");
            return busy.withHeaders(busy.headers().with("Retry-After", "1"));
        }
        throw new CompletionException(cause);
    }
}
