package io.slipway.access.teamsetup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.enforcement.PolicyApi;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.client.Team.Listing;
import io.slipway.client.Team.Removed;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.Precondition;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Started;
import io.slipway.json.Json;
import io.slipway.json.RecordFields;
import io.slipway.marathonapi.ApiError;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Meter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /slipway/v1/teams}: lists, shows, sets up and removes teams. Thread-safe. */
public final class TeamsApi {
    private static final String PREFIX = "/slipway/v1/teams";

    private static final String ONE = PREFIX + "/{name...}";
    private static final Class<?> TEAM = io.slipway.client.Team.class;
    private static final Parameter FORCE = Parameter.flag("force", "Create the team although that affects workloads.");

    private static final Routes<TeamsApi> ROUTES = Routes.of(
            Route.of("listTeams", "GET", PREFIX, Need.VIEW, "Lists the teams.")
                    .shows(Shows.OWN)
                    .returns(200, Listing.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of("getTeam", "GET", ONE, Need.VIEW, "Returns a team; its members only to members and operators.")
                    .shows(Shows.OWN)
                    .returns(200, TEAM)
                    .by((api, request, path) ->
                            api.show(request, path.get("name"), new TeamSetup.Result(false, List.of()))),
            Route.of("putTeam", "PUT", ONE, Need.ADMINISTER, "Sets up a team, or changes it.")
                    .query(FORCE)
                    .reads(TeamChange.class)
                    .returns(200, TEAM)
                    .returns(201, TEAM)
                    .by((api, request, path) -> api.apply(request, path.get("name"), true)),
            Route.of("patchTeam", "PATCH", ONE, Need.OWN, "Changes a team; owners only its members and CI accounts.")
                    .reads(TeamChange.class)
                    .returns(200, TEAM)
                    .by((api, request, path) -> api.apply(request, path.get("name"), false)),
            Route.of("deleteTeam", "DELETE", ONE, Need.ADMINISTER, "Removes a team.")
                    .query(
                            Parameter.flag("wipe", "Remove what it still has, too."),
                            Parameter.flag("report", "Answer with what stays."))
                    .returns(204)
                    .returns(200, Removed.class)
                    .by((api, request, path) -> api.setup
                            .remove(path.get("name"), request.query().flag("wipe", false), Precondition.of(request))
                            .thenApply(stays -> request.query().flag("report", false)
                                    ? HttpResponse.json(200, Teams.JSON.bytes(new Removed(stays)))
                                    : HttpResponse.empty(204))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("teams", PREFIX).serves(ROUTES);

    public static final List<Meter> METERS = List.of(Meter.gauge("teams.defined", "Teams of the cluster."));

    private static final Duration RESTORE_PERIOD = Duration.ofSeconds(1);

    private final TeamParts parts;
    private final TeamSetup setup;

    private TeamsApi(TeamParts parts, ComponentContext context) {
        this.parts = parts;
        this.setup = new TeamSetup(parts, context);
    }

    /** @param context can be shared with other components */
    public static Started start(ComponentContext context, TeamParts parts) {
        context.metrics().declare(METERS);
        context.metrics()
                .gauge("teams.defined", () -> parts.teams().view().teams().size());
        TeamsApi api = new TeamsApi(parts, context);
        EventLoop.Timer timer = context.loop().every(RESTORE_PERIOD, api.setup::restoreGroups);
        return Started.serving(PolicyApi.withFailures(ROUTES.router(api))).withClose(timer::cancel);
    }

    private CompletionStage<HttpResponse> apply(HttpRequest request, String name, boolean create) {
        return setup.apply(
                        name,
                        change(request),
                        create,
                        request.query().flag("force", false),
                        Precondition.of(request),
                        request.attached(Requester.class))
                .thenCompose(result -> show(request, name, result));
    }

    private CompletableFuture<HttpResponse> list(HttpRequest request) {
        return setup.inventory()
                .thenApply(present -> HttpResponse.json(
                        200,
                        Teams.JSON.bytes(new Listing(new TeamReport(parts, present)
                                .summaries(parts.teams().view().all().stream()
                                        .filter(team -> Sight.of(request)
                                                .sees(team.path().toString()))
                                        .toList())))));
    }

    private CompletableFuture<HttpResponse> show(HttpRequest request, String name, TeamSetup.Result result) {
        return setup.inventory().thenApply(present -> {
            Team team = parts.existing(name);
            if (!Sight.of(request).sees(team.path().toString())) {
                throw TeamParts.unknown(name);
            }
            TeamReport report = new TeamReport(parts, present);
            var details = report.details(
                    team,
                    isMember(request, team),
                    request.attached(Requester.class)
                            .filter(one -> one.identity().mayManage(name))
                            .isPresent(),
                    path -> Sight.of(request).sees(path.toString()));
            HttpResponse.Full answer = HttpResponse.json(result.created() ? 201 : 200, Teams.JSON.bytes(details))
                    .withWarnings(result.created() ? report.takenOver(team) : result.warnings());
            return details.version()
                    .<HttpResponse>map(version -> Precondition.tagged(answer, version))
                    .orElse(answer);
        });
    }

    /** Tasks can read the state of the cluster, but are members of no team. */
    private boolean isMember(HttpRequest request, Team team) {
        return !parts.logins()
                || request.attached(Requester.class)
                        .map(Requester::identity)
                        .filter(Identity::hasAccount)
                        .filter(who -> who.mayReadFiles(team.path())
                                || who.grants().stream()
                                        .anyMatch(grant -> grant.path().isWithin(team.path())))
                        .isPresent();
    }

    private static TeamChange change(HttpRequest request) {
        JsonNode body =
                request.body().length == 0 ? Json.object() : ParsedBody.take(request, JsonNode.class, Json::parse);
        if (!body.isObject()) {
            throw ApiError.badRequest("the body is not a JSON object; expected one such as {\"limits\":{\"cpus\":8}}");
        }
        checkFields(body, TeamChange.class);
        checkFields(body.path("remove"), TeamChange.Removal.class);
        body.path("members").forEach(member -> checkFields(member, Team.Member.class));
        body.path("groups").forEach(group -> checkFields(group, Team.Member.class));
        body.path("accounts").forEach(account -> checkFields(account, Team.Member.class));
        body.path("names").forEach(name -> checkFields(name, Team.Reserved.class));
        return Teams.JSON.read(body, TeamChange.class);
    }

    private static void checkFields(JsonNode object, Class<?> type) {
        RecordFields.unknownAtTop(object, type).forEach(field -> {
            throw ApiError.badRequest(field.inWords());
        });
        object.fieldNames().forEachRemaining(name -> {
            object.path(name).forEach(item -> {
                if (item.isNull()) {
                    throw ApiError.badRequest("field '" + name + "' contains null; leave that entry out");
                }
            });
        });
    }
}
