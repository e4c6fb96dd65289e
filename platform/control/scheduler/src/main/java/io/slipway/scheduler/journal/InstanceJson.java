package io.slipway.scheduler.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of instances that are JSON objects; {@link InstanceRows} has the rest. */
final class InstanceJson {
    private InstanceJson() {}

    private record Volume(String id, String path, long sizeMb) {}

    private record Health(
            boolean alive,
            int failures,
            @Nullable Instant firstSuccess,
            @Nullable Instant lastSuccess,
            @Nullable Instant lastFailure,
            @Nullable String cause,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int check,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Health> others) {
        static Health of(HealthReport it) {
            return new Health(
                    it.alive(),
                    it.consecutiveFailures(),
                    it.firstSuccess(),
                    it.lastSuccess(),
                    it.lastFailure(),
                    it.lastFailureCause(),
                    it.check(),
                    it.others().stream().map(Health::of).toList());
        }

        HealthReport report() {
            List<HealthReport> rest = others.stream().map(Health::report).toList();
            return new HealthReport(alive, failures, firstSuccess, lastSuccess, lastFailure, cause, check, rest);
        }
    }

    /** Reads the old format, which stored each instance separately. */
    static Instance instance(JsonNode json) {
        JsonPart part = JsonPart.root(json);
        return new Instance(
                new InstanceId(part.get("id").text()),
                PathId.absolute(part.get("app").text()),
                time(part.get("version")),
                time(part.get("configVersion")),
                json.path("index").asInt(),
                part.get("goal").choice(Goal.class),
                part.get("condition").choice(Condition.class),
                time(part.get("since")),
                time(part.get("createdAt")),
                json.path("incarnation").asInt(1),
                part.maybe("killReason", JsonPart::text),
                part.maybe("run", InstanceJson::run));
    }

    private static Run run(JsonPart part) {
        return new Run(
                new AgentId(part.get("agent").text()),
                part.get("hostname").text(),
                part.get("role").text(),
                MesosJson.resources(part.json().path("resources")),
                part.list("ports", JsonPart::wholeInt),
                part.list("volumes", volume -> persistent(volume.json())),
                MesosJson.attributes(part.json().path("attributes")),
                time(part.get("stagedAt")),
                part.maybe("startedAt", InstanceJson::time),
                part.maybe("healthy", JsonPart::bool),
                part.maybe("health", health -> health(health.json())),
                part.get("message", JsonPart::text, ""),
                part.maybe("container", id -> new ContainerId(id.text())));
    }

    private static Instant time(JsonPart millis) {
        return Instant.ofEpochMilli(millis.whole());
    }

    static ObjectNode persistent(PersistentVolume volume) {
        return EntryCodec.JSON.tree(new Volume(volume.persistenceId(), volume.containerPath(), volume.sizeMb()));
    }

    static PersistentVolume persistent(JsonNode json) {
        Volume volume = EntryCodec.JSON.read(json, Volume.class);
        return new PersistentVolume(volume.id(), volume.path(), volume.sizeMb());
    }

    static ObjectNode health(HealthReport report) {
        return EntryCodec.JSON.tree(Health.of(report));
    }

    static HealthReport health(JsonNode json) {
        return EntryCodec.JSON.read(json, Health.class).report();
    }

    static PodTask podTask(JsonNode json) {
        return EntryCodec.JSON.read(json, PodTask.class);
    }
}
