package io.slipway.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API of operators to list, add and remove masters, on the leader: {@code GET /system/v1/masters}, {@code POST
 * /system/v1/masters} to add or replace one, {@code DELETE /system/v1/masters/<id>}, {@code GET /system/v1/backup}, and
 * {@code DELETE /v2/leader}. Thread-safe.
 *
 * <p>A change that takes longer than {@link #ANSWER_LIMIT} is answered with 202 and continues; the list shows the
 * result.
 */
public final class MastersApi implements HttpHandler {
    /** The paths of masters and backup begin with it. */
    public static final String PREFIX = "/system/v1";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("masters", PREFIX + "/masters", PREFIX + "/backup")
            .serves("GET", PREFIX + "/backup", Need.ADMINISTER, "everything that is remembered, keys and hashes too")
            .serves("GET", PREFIX + "/masters/**", Need.VIEW, "the masters")
            .serves("POST DELETE", PREFIX + "/masters/**", Need.OPERATE, "adding and removing masters")
            .followers("GET HEAD", PREFIX + "/(masters|backup)", Follower.READ)
            .measured(PREFIX)
            .shows(PREFIX + "/masters(/.*)?", Shows.NO_DEFINITIONS);

    /** A member that has been silent for longer is not counted for the majority that a change needs. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(MastersApi.class);
    private static final String MASTERS = PREFIX + "/masters";
    private final LogMembership log;
    private final Leadership leadership;

    /** @param log the members' log */
    public MastersApi(LogMembership log, Leadership leadership) {
        this.log = log;
        this.leadership = leadership;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        String path = request.path();
        String method = request.method();
        try {
            if (path.equals(PREFIX + "/backup")) {
                return method.equals("GET") ? backup() : refuse(405, "GET is the only method here");
            }
            if (path.equals(MASTERS) && method.equals("GET")) {
                return log.builds()
                        .<HttpResponse>thenApply(builds -> json(200, list(builds)))
                        .exceptionally(MastersApi::failed);
            }
            if (path.equals(MASTERS) && method.equals("POST")) {
                return add(Json.parse(request.body()));
            }
            if (path.startsWith(MASTERS + "/") && method.equals("DELETE")) {
                boolean force =
                        request.query().first("force").filter("true"::equals).isPresent();
                return remove(path.substring(MASTERS.length() + 1), force);
            }
            return path.startsWith(MASTERS)
                    ? refuse(405, "expected GET or POST of " + MASTERS + ", or DELETE of " + MASTERS + "/<id>")
                    : refuse(404, "not found; the paths here are " + MASTERS + " and " + PREFIX + "/backup");
        } catch (JsonException e) {
            return refuse(400, "the body is not JSON: " + e.getMessage());
        } catch (LogException e) {
            return refuse(503, String.valueOf(e.getMessage()));
        }
    }

    /** The scheduler's API, except for {@code DELETE /v2/leader}: the log elects the leader, not the scheduler. */
    public HttpHandler inFrontOf(HttpHandler scheduler) {
        return request -> request.method().equals("DELETE") && request.path().equals("/v2/leader") && hasOthers()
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

    private ObjectNode list(Map<String, Build> builds) {
        ObjectNode answer = Json.object();
        log.leader().ifPresent(leader -> answer.put("leader", leader));
        leadership.lastBackup().ifPresent(time -> answer.put("last_backup", time.toString()));
        ArrayNode masters = answer.putArray("masters");
        for (MemberStatus status : log.members()) {
            Member member = status.member();
            ObjectNode one = masters.addObject()
                    .put("id", member.id())
                    .put("host", member.host())
                    .put("port", member.port())
                    .put("role", status.role().name().toLowerCase(Locale.ROOT))
                    .put("term", status.term());
            known(one, "last_index", status.lastIndex());
            known(one, "lag", status.lag());
            known(one, "silent_ms", status.silentMs());
            Optional.ofNullable(builds.get(member.id()))
                    .ifPresent(build -> one.put("version", build.version()).put("commit", build.commit()));
            leadership.url(member.id()).ifPresent(url -> one.put("url", url.toString()));
        }
        return answer;
    }

    private static void known(ObjectNode one, String field, long value) {
        if (value >= 0) {
            one.put(field, value);
        }
    }

    private CompletionStage<HttpResponse> add(JsonNode body) {
        String id = body.path("id").asText();
        String host = body.path("host").asText();
        int port = body.path("port").asInt(0);
        if (id.isEmpty() || host.isEmpty() || port < 1) {
            return refuse(
                    400,
                    "expected {\"id\":\"m4\",\"host\":\"10.0.0.4\",\"port\":7071}, where the new master"
                            + " listens for the others, got " + body);
        }
        Member added = new Member(id, host, port);
        String replaced = body.path("replace").asText();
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
                LOG.warn("could not {}: {}", what, unwrapped(failure).getMessage());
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
        HttpResponse.Full answer = json(200, list(Map.of()));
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
        Throwable cause = unwrapped(failure);
        String why = String.valueOf(cause.getMessage());
        if (cause instanceof NotLeadingException) {
            return RetryResponses.notLeading(why);
        }
        return HttpResponse.message(cause instanceof ConfigException ? 409 : 503, why);
    }

    static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedFuture(HttpResponse.message(status, why));
    }

    private static HttpResponse.Full json(int status, JsonNode tree) {
        return HttpResponse.json(status, tree.toString());
    }
}
