package io.slipway.access.enforcement;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.policy.Baseline;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.UnixUser;
import io.slipway.access.users.AuthError;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.NotLeadingException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /system/v1/policies}: shows and changes policies. Thread-safe. */
public final class PolicyApi {
    private static final String PREFIX = "/system/v1/policies";

    private static final Routes<Enforcement> ROUTES = Routes.of(
            Route.of("listPolicies", "GET", PREFIX, Need.VIEW, "Lists the policies.")
                    .shows(Shows.OWN)
                    .returns(200, Policies.Listing.class)
                    .by((api, request, path) -> answer(CompletableFuture.completedFuture(all(api.judge(), request)))),
            Route.of("getEffectivePolicy", "GET", PREFIX + "/effective", Need.VIEW, "Returns what applies to a path.")
                    .shows(Shows.OWN)
                    .query(Parameter.text("path", "A group, app or pod."))
                    .returns(200, Policies.Effective.class)
                    .by((api, request, path) ->
                            answer(CompletableFuture.completedFuture(effective(api.judge(), request)))),
            Route.of("getPolicyReport", "GET", PREFIX + "/report", Need.OPERATE, "Lists what breaks its policy.")
                    .returns(200, PolicyReport.class)
                    .by((api, request, path) -> answer(api.report().thenApply(Report::response))),
            Route.of("changePolicies", "POST", PREFIX, Need.ADMINISTER, "Changes or enforces policies.")
                    .reads(Policies.Update.class)
                    .returns(200, PolicyReport.class)
                    .by((api, request, path) ->
                            answer(api.change(who(request), change(request)).thenApply(Report::response))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("policies", PREFIX).serves(ROUTES);

    private PolicyApi() {}

    /** @param logins whether the cluster has them */
    public static HttpHandler routes(Enforcement enforcement, boolean logins) {
        if (!logins) {
            return request -> CompletableFuture.completedFuture(HttpResponse.message(
                    409,
                    "this cluster has no logins, so it has no policies;"
                            + " start 'slipway up' without --no-login, or set auth = true"));
        }
        return withFailures(ROUTES.router(enforcement));
    }

    private static Identity who(HttpRequest request) {
        return request.attached(Requester.class).orElseThrow().identity();
    }

    private static Policies.Listing all(Judge judge, HttpRequest request) {
        return new Policies.Listing(
                judge.policies().enforces(),
                judge.policies().hidesDefinitions(),
                entries(judge, PathId.ROOT, Sight.of(request)));
    }

    private static Policies.Effective effective(Judge judge, HttpRequest request) {
        PathId path = PolicyChange.path(request.query().first("path").orElse("/"));
        return new Policies.Effective(
                path.toString(),
                judge.policies().enforces(),
                judge.confines(path),
                judge.teams().unixUser(path).map(UnixUser::name),
                judge.policies().storageMb(path),
                entries(judge, path, Sight.of(request)),
                Baseline.PERMITS.stream().map(Permit::toString).toList());
    }

    /** Rules tell what workloads ask for, so they are hidden with the definitions. */
    private static List<Policies.Policy> entries(Judge judge, PathId around, Sight sight) {
        PolicyState state = judge.policies();
        return state.policies().keySet().stream()
                .filter(path -> areRelated(path, around))
                .filter(path -> path.isRoot() || sight.sees(path.toString()))
                .map(path -> new Policies.Policy(
                        path.toString(),
                        judge.confines(path),
                        state.at(path).rules().stream()
                                .map(rule -> new Policies.Rule(
                                        rule.allow(), rule.permit().toString()))
                                .toList(),
                        state.storageMb(path)))
                .toList();
    }

    private static boolean areRelated(PathId one, PathId other) {
        return one.isWithin(other) || other.isWithin(one);
    }

    private static PolicyChange change(HttpRequest request) {
        JsonNode body = ParsedBody.take(request, JsonNode.class, Json::parse);
        RecordFields.unknownAtTop(body, Policies.Update.class).forEach(field -> {
            throw ApiError.badRequest(field.inWords());
        });
        return new PolicyChange(JsonCodec.PLAIN.read(body, Policies.Update.class));
    }

    private static CompletionStage<HttpResponse> answer(CompletableFuture<?> work) {
        return work.thenApply(value -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(value)));
    }

    /** Lets the routes of policies and teams answer in one way, whichever component has refused a change. */
    public static Router withFailures(Router router) {
        return router.onFailure(JsonException.class, HttpError::invalidBody)
                .onFailure(AuthError.class, e -> HttpResponse.message(e.status(), String.valueOf(e.getMessage())))
                .onFailure(NotLeadingException.class, RetryResponses::unavailable);
    }
}
