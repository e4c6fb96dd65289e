package io.slipway.membership;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Master;
import io.slipway.client.Master.Listing;
import io.slipway.client.Master.NewMember;
import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.PathSegments;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.JsonForms;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API of operators to list, add and remove masters, on the leader. Thread-safe.
 *
 * <p>A change that takes longer than {@link #ANSWER_LIMIT} is answered with 202 and continues; the list shows the
 * result.
 */
public final class MastersApi implements HttpHandler {
    /** The paths of masters and backup begin with it. */
    public static final String PREFIX = "/system/v1";

    private static final String MASTERS = PREFIX + "/masters";

    private static final Routes<MastersApi> ROUTES = Routes.of(
            Route.of("takeBackup", "GET", PREFIX + "/backup", Need.ADMINISTER, "Returns all state, with its keys.")
                    .follower(Follower.READ)
                    .returns(200, "application/octet-stream")
                    .by((api, request, path) -> api.backup()),
            Route.of("listMasters", "GET", MASTERS, Need.VIEW, "Lists the masters.")
                    .follower(Follower.READ)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, Listing.class)
                    .by((api, request, path) ->
                            api.log.builds().<HttpResponse>thenApply(api::list).exceptionally(MastersApi::failed)),
            Route.of("addMaster", "POST", MASTERS, Need.OPERATE, "Adds or replaces a master.")
                    .reads(NewMember.class)
                    .returns(200, Listing.class)
                    .returns(202, "Message")
                    .by((api, request, path) -> api.add(ParsedBody.take(request, JsonNode.class, Json::parse))),
            Route.of("removeMaster", "DELETE", MASTERS + "/{id}", Need.OPERATE, "Removes a master.")
                    .query(Parameter.flag("force", "Remove one that responds although another does not."))
                    .returns(200, Listing.class)
                    .returns(202, "Message")
                    .by((api, request, path) -> api.remove(
                            path.get("id"), request.query().first("force").equals(Optional.of("true")))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("masters", PREFIX + "/masters", PREFIX + "/backup")
            .serves(ROUTES)
            .measured(PREFIX);

    /** A member that has been silent for longer is not counted for the majority that a change needs. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(MastersApi.class);

    private final Router router = ROUTES.router(this)
            .onFailure(JsonException.class, HttpError::invalidBody)
            .onFailure(LogException.class, HttpError.as(503));
    private final LogMembership log;
    private final Leadership leadership;

    /** @param log the members' log */
    public MastersApi(LogMembership log, Leadership leadership) {
        this.log = log;
        this.leadership = leadership;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /** The scheduler's API, except for {@code DELETE /v2/leader}: the log elects the leader, not the scheduler. */
    public HttpHandler inFrontOf(HttpHandler scheduler) {
        return request -> request.method().equals("DELETE")
                        && PathSegments.of(request.path()).equals(List.of("v2", "leader"))
                        && hasOthers()
                ? transferLeadership()
                : scheduler.handle(request);
    }

    /** Whether there is another master that could be the leader. */
    private boolean hasOthers() {
        return log.members().size() > 1;
    }

    /** {@code DELETE /v2/leader}. */
    public CompletionStage<HttpResponse> transferLeadership() {
        Optional<MemberStatus> successor = log.members().stream()
                .filter(member -> !member.member().id().equals(leadership.self().id()) && isAlive(member))
                .max(Comparator.comparingLong(MemberStatus::lastIndex));
        if (successor.isEmpty()) {
            return refuse(503, "no other master responds that could take over; 'slipway master list' shows them");
        }
        return log.transferLeadership(successor.get().member().id())
                .handle((done, failure) ->
                        failure == null ? HttpResponse.message(200, "Leadership abdicated") : failed(failure));
    }

    private boolean isAlive(MemberStatus member) {
        return member.member().id().equals(leadership.self().id())
                || (member.silentMs() >= 0 && member.silentMs() < SILENCE_MAX.toMillis());
    }

    private HttpResponse.Full list(Map<String, Build> builds) {
        List<Master> rows = log.members().stream()
                .map(status -> row(
                        status, Optional.ofNullable(builds.get(status.member().id()))))
                .toList();
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Listing(log.leader(), leadership.lastBackup(), rows)));
    }

    private Master row(MemberStatus status, Optional<Build> build) {
        Member member = status.member();
        return new Master(
                member.id(),
                member.host(),
                member.port(),
                status.role().name().toLowerCase(Locale.ROOT),
                status.term(),
                known(status.lastIndex()),
                known(status.lag()),
                known(status.silentMs()),
                build.map(Build::version).orElse(""),
                build.map(Build::commit).orElse(""),
                leadership.url(member.id()).map(Object::toString).orElse(""));
    }

    private static Optional<Long> known(long value) {
        return value < 0 ? Optional.empty() : Optional.of(value);
    }

    private CompletionStage<HttpResponse> add(JsonNode body) {
        NewMember wanted = new JsonCodec(JsonForms.LONG_OR_TEXT).read(body, NewMember.class);
        String id = wanted.id().orElse("");
        String host = wanted.host().orElse("");
        int port = wanted.port().orElse(0L).intValue();
        if (id.isEmpty() || host.isEmpty() || port < 1) {
            return refuse(
                    400,
                    "expected {\"id\":\"m4\",\"host\":\"10.0.0.4\",\"port\":7071}, where the new master"
                            + " listens for the others, got " + body);
        }
        Member added = new Member(id, host, port);
        String replaced = wanted.replace().orElse("");
        LOG.info(
                "adding master '{}' at {}{}",
                id,
                added.address(),
                replaced.isEmpty() ? "" : " in place of " + replaced);
        return withinLimit(
                replaced.isEmpty() ? log.addMember(added) : log.replaceMember(replaced, added),
                "add master '" + id + "'");
    }

    private CompletionStage<HttpResponse> remove(String id, boolean force) {
        List<MemberStatus> before = log.members();
        List<MemberStatus> after =
                before.stream().filter(one -> !one.member().id().equals(id)).toList();
        if (after.size() == before.size()) {
            return refuse(404, "there is no master '" + id + "'; the masters are " + ids(before));
        }
        if (after.isEmpty()) {
            return refuse(
                    409,
                    "'" + id + "' is the only master: the state of the cluster would be lost with it. Add"
                            + " another first, or stop it");
        }
        long living = after.stream().filter(this::isAlive).count();
        if (living * 2 <= after.size()) {
            return refuse(
                    409,
                    "without '" + id + "' only " + living + " of " + after.size() + " masters would respond,"
                            + " which is no majority, so no changes would be possible. First restart or remove the"
                            + " masters that do not respond");
        }
        Optional<MemberStatus> weakest =
                after.stream().filter(one -> !isAlive(one)).findFirst();
        if (!force && weakest.isPresent() && isAlive(find(before, id))) {
            return refuse(
                    409,
                    "'" + id + "' responds and '" + weakest.get().member().id()
                            + "' does not: after the loss of one more, no changes would be possible. Remove '"
                            + weakest.get().member().id() + "' instead, or use force");
        }
        LOG.info("removing master '{}'", id);
        return withinLimit(log.removeMember(id), "remove master '" + id + "'");
    }

    private static MemberStatus find(List<MemberStatus> members, String id) {
        return members.stream()
                .filter(one -> one.member().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> ids(List<MemberStatus> members) {
        return members.stream().map(one -> one.member().id()).toList();
    }

    private CompletionStage<HttpResponse> withinLimit(CompletableFuture<Void> change, String what) {
        CompletableFuture<HttpResponse> answer = change.handle((done, failure) -> {
            if (failure != null) {
                LOG.warn("could not {}: {}", what, Failures.cause(failure).getMessage());
                return failed(failure);
            }
            return changed();
        });
        return answer.copy()
                .completeOnTimeout(
                        HttpResponse.message(202, "the request to " + what + " takes longer; it continues"),
                        ANSWER_LIMIT.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private HttpResponse changed() {
        HttpResponse.Full answer = list(Map.of());
        int size = log.members().size();
        return size % 2 == 1
                ? answer
                : new HttpResponse.Full(
                        200,
                        answer.headers()
                                .with(
                                        "X-Slipway-Warning",
                                        size + " masters tolerate no more failures than " + (size - 1)
                                                + " do: add or remove one"),
                        answer.body());
    }

    private CompletionStage<HttpResponse> backup() {
        return log.backup()
                .thenApply(bytes -> {
                    leadership.recordBackup();
                    return bytes;
                })
                .handle((bytes, failure) -> failure != null
                        ? failed(failure)
                        : new HttpResponse.Full(
                                200,
                                Headers.of(
                                        "Content-Type",
                                        "application/octet-stream",
                                        "Content-Disposition",
                                        "attachment; filename=\"slipway.backup\""),
                                bytes));
    }

    static HttpResponse failed(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String why = String.valueOf(cause.getMessage());
        if (cause instanceof NotLeadingException) {
            return RetryResponses.notLeading(why);
        }
        return HttpResponse.message(cause instanceof ConfigException ? 409 : 503, why);
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedFuture(HttpResponse.message(status, why));
    }
}
