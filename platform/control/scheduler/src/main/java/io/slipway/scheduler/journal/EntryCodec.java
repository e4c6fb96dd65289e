package io.slipway.scheduler.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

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
        if (entry instanceof Entry.InstanceRemoved removed) {
            return typed("instance-removed").put("id", removed.id().value());
        }
        if (entry instanceof Entry.TreeChanged change) {
            return tree(change);
        }
        if (entry instanceof Entry.DeploymentStarted deployed) {
            ObjectNode json = typed("deployed", hasPods(deployed.deployment()) || hasPods(deployed.change()));
            json.set("change", tree(deployed.change()));
            json.set("deployment", DeploymentJson.write(deployed.deployment()));
            if (deployed.answered() != null) {
                json.set("answered", DeploymentJson.write(deployed.answered()));
            }
            return json;
        }
        if (entry instanceof Entry.DeploymentStepChanged moved) {
            return typed("deployment-moved").put("id", moved.id()).put("step", moved.step());
        }
        if (entry instanceof Entry.DeploymentPut put) {
            ObjectNode json = typed("deployment", hasPods(put.deployment()));
            json.set("deployment", DeploymentJson.write(put.deployment()));
            if (put.answered() != null) {
                json.set("answered", DeploymentJson.write(put.answered()));
            }
            return json;
        }
        if (entry instanceof Entry.DeploymentRemoved removed) {
            return typed("deployment-removed").put("id", removed.id());
        }
        if (entry instanceof Entry.TaskFailed noted) {
            return typed("failure").set("failure", InstanceJson.failure(noted.failure()));
        }
        if (entry instanceof Entry.VolumePut put) {
            return typed("volume").set("volume", InstanceJson.volume(put.volume()));
        }
        if (entry instanceof Entry.VolumeRemoved removed) {
            return typed("volume-removed").put("id", removed.persistenceId());
        }
        if (entry instanceof Entry.ReleaseStarted started) {
            return typed("release-began").setAll(ReleaseJson.write(started));
        }
        if (entry instanceof Entry.ReleaseStatusChanged moved) {
            return typed("release-moved").put("id", moved.id()).set("status", ReleaseJson.write(moved.status()));
        }
        if (entry instanceof Entry.ReleasePut put) {
            return typed("release").set("release", ReleaseJson.write(put.release()));
        }
        if (entry instanceof Entry.FrameworkIdChanged known) {
            ObjectNode json = typed("framework");
            return known.id() == null ? json : json.put("id", known.id().value());
        }
        throw new IllegalArgumentException("journal: no form for " + entry.getClass());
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
                checkVersion(json);
                ofRows = type.equals(STATUS_CHANGES)
                        ? new Entry.InstancesReported(InstanceRows.readStatusChanges(json, in))
                        : new Entry.InstancesPut(InstanceRows.read(json, in));
            } else {
                json.set(name, in.<JsonNode>readValueAsTree());
            }
        }
        checkVersion(json);
        return ofRows == null ? entry(json) : ofRows;
    }

    private static void checkVersion(JsonNode json) {
        checkVersion(json.path("v").asInt(), "a record");
    }

    static void checkVersion(int version, String what) {
        if (version < VERSION || version > WITH_PAUSES) {
            throw new IllegalArgumentException("journal: " + what + " of form " + version
                    + ", this version supports forms up to " + WITH_PAUSES
                    + "; use the program that wrote it, or a newer one");
        }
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
        String type = json.path("type").asText();
        return switch (type) {
            case "instance" -> new Entry.InstancesPut(List.of(InstanceJson.instance(json.path("instance"))));
            case "instance-removed" -> new Entry.InstanceRemoved(new InstanceId(Fields.text(json, "id")));
            case "tree" -> tree(json);
            case "deployed" ->
                new Entry.DeploymentStarted(
                        tree(json.path("change")), DeploymentJson.read(json.path("deployment")), answered(json));
            case "deployment-moved" ->
                new Entry.DeploymentStepChanged(
                        Fields.text(json, "id"), json.path("step").asInt());
            case "deployment" -> new Entry.DeploymentPut(DeploymentJson.read(json.path("deployment")), answered(json));
            case "deployment-removed" -> new Entry.DeploymentRemoved(Fields.text(json, "id"));
            case "failure" -> new Entry.TaskFailed(InstanceJson.failure(json.path("failure")));
            case "volume" -> new Entry.VolumePut(InstanceJson.volume(json.path("volume")));
            case "volume-removed" -> new Entry.VolumeRemoved(Fields.text(json, "id"));
            case "release-began" -> ReleaseJson.readStarted(json);
            case "release-moved" ->
                new Entry.ReleaseStatusChanged(Fields.text(json, "id"), ReleaseJson.readStatus(json.path("status")));
            case "release" -> new Entry.ReleasePut(ReleaseJson.read(json.path("release")));
            case "framework" ->
                new Entry.FrameworkIdChanged(
                        json.has("id") ? new FrameworkId(json.get("id").asText()) : null);
            default -> throw new IllegalArgumentException("journal: a record of unknown type '" + type + "'");
        };
    }

    private static @Nullable Answered answered(JsonNode json) {
        return json.has("answered") ? DeploymentJson.readAnswered(json.get("answered")) : null;
    }

    private static ObjectNode typed(String type) {
        return typed(type, false);
    }

    private static ObjectNode typed(String type, boolean pods) {
        return Json.object().put("type", type).put("v", version(pods));
    }

    private static ObjectNode tree(Entry.TreeChanged change) {
        ObjectNode json = typed("tree", hasPods(change));
        Fields.putTime(json, "version", change.version());
        json.set("apps", Json.array(change.apps(), RunSpecJson::stored));
        json.set("removedApps", Json.texts(change.removedApps()));
        json.set("groups", Json.array(change.groups(), EntryCodec::frame));
        json.set("removedGroups", Json.texts(change.removedGroups()));
        return json;
    }

    private static Entry.TreeChanged tree(JsonNode json) {
        return new Entry.TreeChanged(
                Fields.time(json, "version"),
                Fields.list(json.path("apps"), RunSpecJson::read),
                Fields.list(json.path("removedApps"), Fields::path),
                Fields.list(json.path("groups"), EntryCodec::frame),
                Fields.list(json.path("removedGroups"), Fields::path));
    }

    private static ObjectNode frame(Entry.GroupFrame frame) {
        ObjectNode json = Json.object();
        json.put("id", frame.id().toString());
        json.set("dependencies", Json.texts(frame.dependencies()));
        Fields.putTime(json, "version", frame.version());
        if (frame.enforceRole() != null) {
            json.put("enforceRole", frame.enforceRole());
        }
        return json;
    }

    private static Entry.GroupFrame frame(JsonNode json) {
        return new Entry.GroupFrame(
                Fields.path(json, "id"),
                new TreeSet<>(Fields.list(json.path("dependencies"), Fields::path)),
                Fields.time(json, "version"),
                json.has("enforceRole")
                        ? Boolean.valueOf(json.get("enforceRole").asBoolean())
                        : null);
    }
}
