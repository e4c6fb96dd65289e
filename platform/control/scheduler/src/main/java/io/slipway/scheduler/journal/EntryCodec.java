package io.slipway.scheduler.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Step;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.release.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Encodes records as JSON objects with {@code type} and {@code v}, the version of the format. Unknown fields are
 * ignored, so older programs can read records of newer ones that use the same version.
 */
public final class EntryCodec {
    /** The version for records without pods. Each record uses the lowest version that can represent it. */
    private static final int VERSION = 1;

    /** The version for records with pods. Programs that know only version 1 would read pods as apps. */
    private static final int WITH_PODS = 2;

    /** The version for records with paused instances, which earlier programs do not know. */
    private static final int WITH_PAUSES = 3;

    private static final String INSTANCES = "instances";
    private static final String STATUS_CHANGES = "told";

    static final JsonCodec JSON = new JsonCodec(
            JsonForms.EPOCH_MILLIS,
            JsonForms.text(PathId.class, PathId::absolute),
            JsonForms.text(InstanceId.class, InstanceId::new),
            JsonForms.text(TaskId.class, TaskId::new),
            JsonForms.text(AgentId.class, AgentId::new),
            JsonForms.text(FrameworkId.class, FrameworkId::new),
            JsonForms.text(ContainerId.class, ContainerId::new),
            JsonForms.tree(RunSpec.class, RunSpecJson::stored, RunSpecJson::read),
            JsonForms.tree(ReleasePolicy.class, ReleasePolicy::write, ReleasePolicy::read),
            JsonForms.as(
                    Step.class,
                    Action[].class,
                    step -> step.actions().toArray(Action[]::new),
                    all -> new Step(List.of(all))),
            JsonForms.listed(RunSpec.class, "id"),
            JsonForms.listed(Release.AppChange.class, "id"));

    static final StoredCodec CODEC = new StoredCodec(JSON, "the scheduler", "v", WITH_PAUSES, Map.of())
            .with("instance-removed", Entry.InstanceRemoved.class)
            .with("tree", Entry.TreeChanged.class)
            .with("deployed", Entry.DeploymentStarted.class)
            .with("deployment-moved", Entry.DeploymentStepChanged.class)
            .with("deployment", Entry.DeploymentPut.class)
            .with("deployment-removed", Entry.DeploymentRemoved.class)
            .with("image", Entry.ImagePinned.class)
            .with("rebalancing", Entry.RebalancingSet.class)
            .with("group-forgotten", Entry.GroupForgotten.class)
            .with("failure", Entry.TaskFailed.class)
            .with("volume", Entry.VolumePut.class)
            .with("volume-removed", Entry.VolumeRemoved.class)
            .with("writer-abandoned", Entry.WriterAbandoned.class)
            .with("writer-ended", Entry.WriterEnded.class)
            .with("release-began", Entry.ReleaseStarted.class)
            .with("release-moved", Entry.ReleaseStatusChanged.class)
            .with("release", Entry.ReleasePut.class)
            .with("framework", Entry.FrameworkIdChanged.class);

    private EntryCodec() {}

    /** Encodes a record. */
    public static byte[] encode(Entry entry) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator out = Json.generator(bytes)) {
            write(out, entry);
        } catch (IOException e) {
            throw new UncheckedIOException("journal: a record cannot be written as JSON", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a record written by {@link #encode}.
     *
     * @throws IllegalArgumentException if the record is damaged or has a newer version
     */
    public static Entry decode(byte[] bytes) {
        try (JsonParser in = Json.parser(bytes)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("journal: a record is no JSON object; the log is damaged");
            }
            return read(in);
        } catch (IOException e) {
            throw new IllegalArgumentException("journal: a record is no JSON; the log is damaged", e);
        }
    }

    static void write(JsonGenerator out, Entry entry) throws IOException {
        if (entry instanceof Entry.InstancesPut put) {
            out.writeStartObject();
            out.writeStringField("type", INSTANCES);
            out.writeNumberField("v", version(put.instances()));
            InstanceRows.write(out, put.instances());
            out.writeEndObject();
        } else if (entry instanceof Entry.InstancesReported reported) {
            out.writeStartObject();
            out.writeStringField("type", STATUS_CHANGES);
            out.writeNumberField("v", VERSION);
            InstanceRows.writeStatusChanges(out, reported.changes());
            out.writeEndObject();
        } else {
            out.writeTree(tree(entry));
        }
    }

    private static ObjectNode tree(Entry entry) {
        ObjectNode json = CODEC.tree(entry);
        if (entry instanceof Entry.DeploymentStarted started) {
            json.withObjectProperty("change").put("type", "tree").put("v", version(hasPods(started.change())));
            return json.put("v", version(hasPods(started.deployment()) || hasPods(started.change())));
        }
        boolean pods = (entry instanceof Entry.TreeChanged change && hasPods(change))
                || (entry instanceof Entry.DeploymentPut put && hasPods(put.deployment()));
        return json.put("v", version(pods));
    }

    /** @param in a parser at the start of an object; afterwards it is at the end of that object */
    static Entry read(JsonParser in) throws IOException {
        ObjectNode json = Json.object();
        Entry ofRows = null;
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            in.nextToken();
            String type = json.path("type").asText();
            if (name.equals("rows") && (type.equals(INSTANCES) || type.equals(STATUS_CHANGES))) {
                CODEC.checkVersion(json.path("v").asInt());
                ofRows = type.equals(STATUS_CHANGES)
                        ? new Entry.InstancesReported(InstanceRows.readStatusChanges(json, in))
                        : new Entry.InstancesPut(InstanceRows.read(json, in));
            } else {
                json.set(name, in.<JsonNode>readValueAsTree());
            }
        }
        return ofRows == null ? entry(json) : ofRows;
    }

    static boolean mayHavePods(JsonNode json) {
        return json.path("v").asInt() >= WITH_PODS;
    }

    /** The lowest version for data with or without pods. */
    static int version(boolean pods) {
        return pods ? WITH_PODS : VERSION;
    }

    private static int version(List<Instance> instances) {
        return instances.stream().anyMatch(Instance::isPaused)
                ? WITH_PAUSES
                : version(instances.stream().anyMatch(EntryCodec::isPod));
    }

    private static boolean isPod(Instance instance) {
        Run run = instance.run();
        return run != null && !run.tasks().isEmpty();
    }

    private static boolean hasPods(Entry.TreeChanged change) {
        return hasPods(change.apps());
    }

    private static boolean hasPods(Deployment deployment) {
        return hasPods(deployment.before().values())
                || hasPods(deployment.after().values());
    }

    static boolean hasPods(Collection<RunSpec> specs) {
        return specs.stream().anyMatch(PodDefinition.class::isInstance);
    }

    private static Entry entry(JsonNode json) {
        CODEC.checkVersion(json.path("v").asInt());
        return json.path("type").asText().equals("instance")
                ? new Entry.InstancesPut(List.of(InstanceJson.instance(json.path("instance"))))
                : CODEC.decode(json, Entry.class);
    }
}
