package io.slipway.scheduler.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.Stage;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Releases as JSON. */
final class ReleaseJson {
    private ReleaseJson() {}

    static ObjectNode write(Entry.ReleaseStarted started) {
        ObjectNode json = Json.object().put("id", started.id()).put("deployment", started.deployment());
        json.set("policy", started.policy().write());
        json.set("apps", Json.texts(started.apps()));
        Fields.putTime(json, "at", started.at());
        return json;
    }

    static Entry.ReleaseStarted readStarted(JsonNode json) {
        return new Entry.ReleaseStarted(
                Fields.text(json, "id"),
                ReleasePolicy.read(json.path("policy")),
                Fields.list(json.path("apps"), Fields::path),
                Fields.text(json, "deployment"),
                Fields.time(json, "at"));
    }

    static ObjectNode write(Release release) {
        ObjectNode json = Json.object().put("id", release.id());
        json.set("policy", release.plan().policy().write());
        Fields.putTime(json, "startedAt", release.plan().startedAt());
        json.set("apps", Json.array(release.plan().apps().entrySet(), ReleaseJson::change));
        json.set("before", Json.array(release.plan().before().values(), RunSpecJson::stored));
        json.set("status", write(release.status()));
        return json;
    }

    static Release read(JsonNode json) {
        TreeMap<PathId, Release.AppChange> apps = new TreeMap<>();
        json.path("apps").forEach(app -> apps.put(Fields.path(app, "id"), change(app)));
        TreeMap<PathId, RunSpec> before = new TreeMap<>();
        Fields.list(json.path("before"), RunSpecJson::read).forEach(app -> before.put(app.id(), app));
        Release.Plan plan =
                new Release.Plan(ReleasePolicy.read(json.path("policy")), Fields.time(json, "startedAt"), apps, before);
        return new Release(Fields.text(json, "id"), plan, readStatus(json.path("status")));
    }

    private static ObjectNode change(Map.Entry<PathId, Release.AppChange> app) {
        ObjectNode json = Json.object().put("id", app.getKey().toString());
        Fields.putTime(json, "versionBefore", app.getValue().versionBefore());
        Fields.putTime(json, "version", app.getValue().version());
        Fields.putTime(json, "configuredAt", app.getValue().configuredAt());
        return json.put("instances", app.getValue().instances());
    }

    private static Release.AppChange change(JsonNode json) {
        return new Release.AppChange(
                Fields.optionalTime(json, "versionBefore"),
                Fields.time(json, "version"),
                Fields.time(json, "configuredAt"),
                json.path("instances").asInt());
    }

    static ObjectNode write(ReleaseStatus status) {
        ObjectNode json = Json.object().put("state", status.state().name());
        Fields.putTime(json, "since", status.since());
        json.set("deployments", Json.texts(status.deployments()));
        json.put("failures", status.failures());
        put(json, "problem", status.problem());
        put(json, "rollbackProblem", status.rollbackProblem());
        return status.stage() == null ? json : json.set("stage", write(status.stage()));
    }

    private static ObjectNode write(Stage stage) {
        ObjectNode json = Json.object()
                .put("phase", stage.phase().name())
                .put("step", stage.step())
                .put("weight", stage.weight())
                .put("note", stage.note())
                .put("forced", stage.forced());
        Fields.putTime(json, "since", stage.since());
        return json.set(
                "results",
                Json.array(
                        stage.results(),
                        result -> Json.object()
                                .put("check", result.check())
                                .put("verdict", result.verdict().name())
                                .put("message", result.message())));
    }

    private static Stage stage(JsonNode json) {
        return new Stage(
                Stage.Phase.valueOf(Fields.text(json, "phase")),
                json.path("step").asInt(),
                json.path("weight").asInt(),
                Fields.time(json, "since"),
                json.path("note").asText(),
                Fields.list(
                        json.path("results"),
                        result -> new Stage.Result(
                                Fields.text(result, "check"),
                                Stage.Verdict.valueOf(Fields.text(result, "verdict")),
                                result.path("message").asText())),
                json.path("forced").asBoolean());
    }

    static ReleaseStatus readStatus(JsonNode json) {
        return new ReleaseStatus(
                ReleaseStatus.State.valueOf(Fields.text(json, "state")),
                Fields.time(json, "since"),
                Fields.list(json.path("deployments"), JsonNode::asText),
                json.path("failures").asInt(),
                problem(json.path("problem")),
                problem(json.path("rollbackProblem")),
                json.has("stage") ? stage(json.path("stage")) : null);
    }

    private static void put(ObjectNode json, String field, @Nullable Problem problem) {
        if (problem != null) {
            json.putObject(field).put("kind", problem.kind().name()).put("message", problem.message());
        }
    }

    private static @Nullable Problem problem(JsonNode json) {
        return json.isMissingNode()
                ? null
                : new Problem(Problem.Kind.valueOf(Fields.text(json, "kind")), Fields.text(json, "message"));
    }
}
