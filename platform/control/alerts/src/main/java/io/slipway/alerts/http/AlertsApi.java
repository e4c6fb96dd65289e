package io.slipway.alerts.http;

import io.slipway.alerts.Alerts;
import io.slipway.alerts.state.AlertRecord;
import io.slipway.alerts.state.AlertsCore;
import io.slipway.alerts.state.Outbox;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Silence;
import io.slipway.client.Alerts.Failure;
import io.slipway.client.Alerts.Listing;
import io.slipway.client.Alerts.ReceiverChange;
import io.slipway.client.Alerts.SilenceRequest;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.health.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * {@code /slipway/v1/alerts}. Receivers let a master send requests into its network, so they are for operators, and
 * within the limits of {@link TeamReceivers} for owners. Thread-safe.
 */
public final class AlertsApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/alerts";

    private static final String RECEIVER = PATH + "/receivers/{name}";
    private static final String SILENCE = PATH + "/silences/{id}";

    private static final Routes<AlertsApi> ROUTES = Routes.of(
            Route.of("listAlerts", "GET", PATH, Need.VIEW, "Lists silences, and receivers without their URLs.")
                    .shows(Shows.OWN)
                    .returns(200, Listing.class)
                    .by((api, request, path) ->
                            api.alerts.state().thenApply(state -> json(api.listing(request, state)))),
            Route.of("addReceiver", "PUT", RECEIVER, Need.OWN_OR_OPERATE, "Adds a receiver of alerts.")
                    .reads(ReceiverChange.class)
                    .returns(200, io.slipway.client.Alerts.Receiver.class)
                    .by((api, request, path) -> api.add(request, path.get("name"))),
            Route.of("changeReceiver", "PATCH", RECEIVER, Need.OWN_OR_OPERATE, "Changes a receiver.")
                    .reads(ReceiverChange.class)
                    .returns(200, io.slipway.client.Alerts.Receiver.class)
                    .by((api, request, path) -> api.update(request, path.get("name"))),
            Route.of("deleteReceiver", "DELETE", RECEIVER, Need.OWN_OR_OPERATE, "Removes a receiver.")
                    .returns(204)
                    .by((api, request, path) -> api.remove(request, path.get("name"))),
            Route.of("testReceiver", "POST", RECEIVER + "/test", Need.OWN_OR_OPERATE, "Sends a receiver a test.")
                    .returns(200, "Message")
                    .by((api, request, path) -> api.test(request, path.get("name"))),
            Route.of("putSilence", "PUT", SILENCE, Need.DEVELOP, "Silences the problems of a path.")
                    .reads(SilenceRequest.class)
                    .returns(200, io.slipway.client.Alerts.Silence.class)
                    .by((api, request, path) -> api.silence(request, path.get("id"))),
            Route.of("deleteSilence", "DELETE", SILENCE, Need.DEVELOP, "Ends a silence.")
                    .returns(204)
                    .by((api, request, path) -> api.unsilence(request, path.get("id"))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("alerts", PATH).serves(ROUTES);

    /** Not 502, which clients take for a lost leader. */
    private static final int NOT_ACCEPTED = 424;

    private final Alerts alerts;
    private final Function<HttpRequest, User> users;
    private final Predicate<String> teams;
    private final Predicate<String> used;
    private final Router router = ROUTES.router(this).onFailure(JsonException.class, HttpError::invalidBody);

    /**
     * The sender of a request, with the paths of workloads that it may change.
     *
     * @param owned the teams of which it is an owner, with the hosts that their receivers may have
     */
    public record User(String name, boolean operates, Predicate<String> changes, Map<String, List<String>> owned) {
        /** On a cluster without logins. */
        public static final User ANYBODY = new User("", true, path -> true, Map.of());
    }

    /**
     * @param teams whether a top-level name has a team
     * @param used whether it has a group or a workload
     */
    public AlertsApi(
            Alerts alerts, Function<HttpRequest, User> users, Predicate<String> teams, Predicate<String> used) {
        this.alerts = alerts;
        this.users = users;
        this.teams = teams;
        this.used = used;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletableFuture<HttpResponse> add(HttpRequest request, String name) {
        Receiver receiver = new ReceiverUpdate(Fields.read(request, ReceiverChange.class)).created(name);
        return alerts.change((state, now) -> state.add(checked(request, receiver, true, state)))
                .thenCompose(done -> show(name));
    }

    private CompletableFuture<HttpResponse> update(HttpRequest request, String name) {
        ReceiverChange change = Fields.read(request, ReceiverChange.class);
        return alerts.change((state, now) -> new AlertRecord.ReceiverSet(checked(
                        request,
                        new ReceiverUpdate(change).appliedTo(rights(request).own(state.receiver(name))),
                        change.token().isPresent(),
                        state)))
                .thenCompose(done -> show(name));
    }

    /** A team that the receiver has already may be gone, which must not prevent other changes. */
    private Receiver checked(HttpRequest request, Receiver wanted, boolean givesToken, AlertsCore state) {
        Receiver allowed = rights(request).checked(wanted, givesToken, state);
        Optional<Receiver> present = state.outbox(wanted.name()).map(Outbox::receiver);
        Precondition.of(request).check("the receiver " + wanted.name(), present.map(Receiver::version));
        List<String> had = present.map(old -> old.route().teams()).orElse(List.of());
        for (String team : wanted.route().teams()) {
            if (!teams.test(team) && !used.test(team) && !had.contains(team)) {
                throw new HttpError(422, "there is no team '" + team + "'; correct the name, or create the team first");
            }
        }
        return allowed;
    }

    private TeamReceivers rights(HttpRequest request) {
        return new TeamReceivers(users.apply(request));
    }

    private CompletableFuture<HttpResponse> show(String name) {
        return alerts.state().thenApply(state -> {
            var row = state.outboxes().stream()
                    .filter(outbox -> outbox.receiver().name().equals(name))
                    .map(outbox -> row(outbox, true))
                    .findAny()
                    .orElseThrow(() -> new HttpError(409, "somebody has removed '" + name + "' meanwhile"));
            return Precondition.tagged(json(row), row.version().orElseThrow())
                    .withWarnings(row.teams().stream()
                            .filter(teams.negate())
                            .limit(10)
                            .map(team -> "there is no team '" + team
                                    + "'; the receiver gets the problems of what runs at /" + team)
                            .toList());
        });
    }

    private CompletableFuture<HttpResponse> remove(HttpRequest request, String name) {
        return alerts.change((state, now) -> removal(request, state.receiver(name)))
                .thenApply(done -> HttpResponse.empty(204));
    }

    private AlertRecord removal(HttpRequest request, Receiver receiver) {
        String name = rights(request).own(receiver).name();
        Precondition.of(request).check("the receiver " + name, Optional.of(receiver.version()));
        return new AlertRecord.ReceiverRemoved(name);
    }

    private CompletableFuture<HttpResponse> test(HttpRequest request, String name) {
        return alerts.test(name, rights(request)::own)
                .thenApply(result -> result.isAccepted()
                        ? HttpResponse.message(200, name + " has accepted the test")
                        : HttpResponse.message(
                                NOT_ACCEPTED,
                                name + " has not accepted the test: " + result.reason()
                                        + (result.excerpt().isEmpty() ? "" : ": " + result.excerpt())));
    }

    private CompletableFuture<HttpResponse> silence(HttpRequest request, String id) {
        NewSilence wanted = new NewSilence(Fields.read(request, SilenceRequest.class));
        User user = users.apply(request);
        return alerts.change((state, now) -> {
                    state.silence(id).ifPresent(replaced -> authorize(user, replaced));
                    Silence silence = wanted.silence(id, user.name(), visibleProblems(request), now);
                    authorize(user, silence);
                    wanted.checkKind(alerts.problems());
                    return state.set(silence);
                })
                .thenCompose(done -> alerts.state())
                .thenApply(state -> {
                    Silence set = state.silences().stream()
                            .filter(one -> one.id().equals(id))
                            .findAny()
                            .orElseThrow(() -> noSilence(id));
                    return json(row(set, visibleProblems(request))).withWarnings(stillReminding(state, set));
                });
    }

    private static List<String> stillReminding(Alerts.State state, Silence silence) {
        boolean any = state.outboxes().stream()
                .filter(outbox -> outbox.receiver().type() == Receiver.Type.ALERTMANAGER)
                .flatMap(outbox -> outbox.open().values().stream())
                .anyMatch(alert -> silence.covers(alert.problem()));
        return any
                ? List.of("an Alertmanager has such a problem already; to stop its reminders, silence it there too")
                : List.of();
    }

    private CompletableFuture<HttpResponse> unsilence(HttpRequest request, String id) {
        User user = users.apply(request);
        return alerts.change((state, now) -> {
                    authorize(user, state.silence(id).orElseThrow(() -> noSilence(id)));
                    return new AlertRecord.SilenceEnded(id);
                })
                .thenApply(done -> HttpResponse.empty(204));
    }

    private static HttpError noSilence(String id) {
        return new HttpError(404, "there is no silence '" + id + "', or it has ended; 'slipway alert list' shows them");
    }

    private static void authorize(User user, Silence silence) {
        if (!user.operates() && (silence.path().equals("/") || !user.changes().test(silence.path()))) {
            throw new HttpError(
                    403,
                    user.name() + " may not change silences for " + silence.path()
                            + "; developers need one of their own paths, as in --path /shop");
        }
    }

    private List<Problem> visibleProblems(HttpRequest request) {
        Sight sight = Sight.of(request);
        return alerts.problems().stream()
                .filter(problem -> problem.path().isEmpty() || sight.sees(problem.path()))
                .toList();
    }

    private Listing listing(HttpRequest request, Alerts.State state) {
        Sight sight = Sight.of(request);
        TeamReceivers rights = rights(request);
        List<Problem> problems = visibleProblems(request);
        return new Listing(
                state.outboxes().stream()
                        .map(outbox -> row(outbox, rights.manages(outbox.receiver())))
                        .filter(row ->
                                row.teams().isEmpty() || row.teams().stream().anyMatch(sight::sees))
                        .toList(),
                state.silences().stream()
                        .filter(silence -> silence.path().equals("/") || sight.sees(silence.path()))
                        .sorted(Comparator.comparing(Silence::until))
                        .map(silence -> row(silence, problems))
                        .toList());
    }

    /** Some services have the secret in the host name, so only those who manage the receiver see that. */
    private static io.slipway.client.Alerts.Receiver row(Outbox outbox, boolean withServer) {
        Receiver receiver = outbox.receiver();
        return new io.slipway.client.Alerts.Receiver(
                receiver.name(),
                receiver.type().text(),
                withServer ? Optional.of(receiver.address().toString()) : Optional.empty(),
                receiver.route().teams(),
                receiver.route().fallback(),
                receiver.route().severity().text(),
                receiver.every().toSeconds(),
                receiver.gets(),
                outbox.failure().isPresent() ? "failing" : "active",
                outbox.waiting().size(),
                outbox.failure().map(failure -> new Failure(failure.since(), failure.reason())),
                withServer ? Optional.of(receiver.version()) : Optional.empty());
    }

    private static io.slipway.client.Alerts.Silence row(Silence silence, List<Problem> problems) {
        return new io.slipway.client.Alerts.Silence(
                silence.id(),
                silence.problem(),
                silence.kind(),
                silence.subject(),
                silence.path(),
                silence.until(),
                silence.by(),
                silence.reason(),
                silence.inWords(),
                problems.stream().filter(silence::covers).map(Problem::id).toList());
    }

    private static HttpResponse.Full json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }
}
