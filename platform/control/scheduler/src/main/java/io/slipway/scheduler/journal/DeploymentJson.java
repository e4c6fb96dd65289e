package io.slipway.scheduler.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Step;
import io.slipway.scheduler.instance.InstanceId;
import java.util.HashSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Deployments as JSON. */
final class DeploymentJson {
    private DeploymentJson() {}

    static ObjectNode write(Deployment deployment) {
        ObjectNode json = Json.object();
        json.put("id", deployment.id());
        Fields.putTime(json, "version", deployment.version());
        json.set("before", Json.array(deployment.before().values(), RunSpecJson::stored));
        json.set("after", Json.array(deployment.after().values(), RunSpecJson::stored));
        json.set("groups", Json.array(deployment.groups(), DeploymentJson::group));
        json.set("steps", Json.array(deployment.steps(), step -> Json.array(step.actions(), DeploymentJson::action)));
        json.put("currentStep", deployment.currentStep());
        json.set("sentenced", Json.texts(deployment.sentenced()));
        json.set("wipe", Json.texts(deployment.wipe()));
        Fields.putTime(json, "startedAt", deployment.startedAt());
        return json;
    }

    static Deployment read(JsonNode json) {
        return new Deployment(
                Fields.text(json, "id"),
                Fields.time(json, "version"),
                apps(json.path("before")),
                apps(json.path("after")),
                Fields.list(json.path("groups"), DeploymentJson::group),
                Fields.list(json.path("steps"), step -> new Step(Fields.list(step, DeploymentJson::action))),
                json.path("currentStep").asInt(),
                new HashSet<>(Fields.list(json.path("sentenced"), id -> new InstanceId(id.asText()))),
                new HashSet<>(Fields.list(json.path("wipe"), Fields::path)),
                Fields.time(json, "startedAt"));
    }

    static ObjectNode write(Answered answered) {
        ObjectNode json = Json.object();
        json.put("key", answered.request().key());
        json.put("digest", answered.request().digest());
        json.put("deployment", answered.deployment());
        Fields.putTime(json, "version", answered.version());
        json.set("created", Json.texts(answered.created()));
        return json;
    }

    static Answered readAnswered(JsonNode json) {
        return new Answered(
                new Answered.Request(Fields.text(json, "key"), Fields.text(json, "digest")),
                Fields.text(json, "deployment"),
                Fields.time(json, "version"),
                new TreeSet<>(Fields.list(json.path("created"), Fields::path)));
    }

    private static SortedMap<PathId, RunSpec> apps(JsonNode array) {
        TreeMap<PathId, RunSpec> apps = new TreeMap<>();
        Fields.list(array, RunSpecJson::read).forEach(app -> apps.put(app.id(), app));
        return apps;
    }

    private static ObjectNode action(Action action) {
        return Json.object()
                .put("action", action.type().name())
                .put("app", action.app().toString());
    }

    private static Action action(JsonNode json) {
        return new Action(ActionType.valueOf(Fields.text(json, "action")), Fields.path(json, "app"));
    }

    private static ObjectNode group(Deployment.GroupChange change) {
        ObjectNode json = Json.object();
        json.put("id", change.id().toString());
        json.put("before", change.existedBefore());
        json.put("after", change.existsAfter());
        json.set("dependencies", Json.texts(change.dependenciesBefore()));
        return json;
    }

    private static Deployment.GroupChange group(JsonNode json) {
        return new Deployment.GroupChange(
                Fields.path(json, "id"),
                json.path("before").asBoolean(),
                json.path("after").asBoolean(),
                new TreeSet<>(Fields.list(json.path("dependencies"), Fields::path)));
    }
}
