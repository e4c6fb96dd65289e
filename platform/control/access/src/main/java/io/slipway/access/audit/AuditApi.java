package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.loop.Failures;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** {@code /system/v1/audit}: the audit log of all masters. Thread-safe. */
public record AuditApi(ClusterAudit audit, Supplier<TeamsView> teams) {
    /** What it serves. */
    public static final Routes<AuditApi> ROUTES = Routes.of(
            Route.of("listAudit", "GET", "/system/v1/audit", Need.OWN, "Lists the audit log, oldest first.")
                    .query(
                            Parameter.whole("last", "At most so many, the newest: 100, up to 1000."),
                            Parameter.text("who", "Only the lines of this caller."),
                            Parameter.text(
                                    "team", "Only the lines about this team. Owners only get those of their teams."),
                            Parameter.text("outcome", "One of done, refused and failed."),
                            Parameter.text("since", "The earliest time."),
                            Parameter.text("until", "The time before which they end."))
                    .returns(200, Lines.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of("copyAudit", "POST", "/system/v1/audit/lines", Need.NODE, "Adds the lines of another master.")
                    .by((api, request, path) -> api.receive(request)));

    private record Lines(List<JsonNode> audit) {}

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        Optional<Identity> owner =
                request.attached(Requester.class).map(Requester::identity).filter(who -> !who.mayAdminister());
        List<String> owned = owner.map(Identity::ownedTeams).orElse(List.of());
        List<String> wanted = request.query().first("team").map(List::of).orElse(owned);
        if (owner.isPresent() && (wanted.isEmpty() || !owned.containsAll(wanted))) {
            return refuse(403, owner.get().name() + " may only read the lines of the teams " + owned);
        }
        Map<String, Instant> from = new HashMap<>();
        wanted.forEach(team -> from.put(team, owner.isPresent() ? teams.get().lastRemoval(team) : Instant.MIN));
        try {
            return audit.read(AuditQuery.of(request.query(), from)).thenApply(AuditApi::answer);
        } catch (IllegalArgumentException e) {
            return refuse(400, String.valueOf(e.getMessage()));
        }
    }

    private CompletionStage<HttpResponse> receive(HttpRequest request) {
        ClusterAudit.Delivery delivery;
        try {
            delivery = JsonCodec.PLAIN.read(request.body(), ClusterAudit.Delivery.class);
        } catch (JsonException e) {
            return refuse(400, "the body cannot be read: " + e.getMessage());
        }
        if (!audit.isFromMaster(delivery)) {
            return refuse(403, "only masters add lines to the audit log");
        }
        return audit.append(delivery.copied())
                .<HttpResponse>thenApply(taken -> taken
                        ? HttpResponse.message(200, "copied")
                        : HttpResponse.message(409, "the lines do not continue their file"))
                .exceptionally(failure -> HttpResponse.message(
                        503, String.valueOf(Failures.cause(failure).getMessage())));
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedStage(HttpResponse.message(status, why));
    }

    private static HttpResponse answer(List<AuditLine> lines) {
        HttpResponse.Full answer = HttpResponse.json(
                200,
                JsonCodec.PLAIN.bytes(
                        new Lines(lines.stream().map(AuditLine::json).toList())));
        return new HttpResponse.Full(200, answer.headers().with("Cache-Control", "no-store"), answer.body());
    }
}
