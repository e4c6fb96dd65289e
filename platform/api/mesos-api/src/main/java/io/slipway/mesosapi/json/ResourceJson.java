package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.resources.Attributes;
import io.slipway.resources.PortRange;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Resources, attributes and persistent volumes. */
final class ResourceJson {
    private ResourceJson() {}

    static ArrayNode write(Resources resources, @Nullable String allocationRole) {
        return Json.array(resources.entries(), resource -> write(resource, allocationRole));
    }

    static Resources read(JsonPart array) {
        return array.checked(() -> Resources.of(array.elements(ResourceJson::readOne)));
    }

    /** A task's resources, see {@link #writeTask}. */
    static Resources readTask(JsonPart array) {
        return array.checked(() -> Resources.of(array.elements(part -> readOne(part, true))));
    }

    /**
     * A task's resources. Its volumes are disk resources with persistence. The size of one that was not created is
     * subtracted from the disk entry that contains it.
     */
    static ArrayNode writeTask(Resources resources, List<PersistentVolume> volumes, String role) {
        Resources rest = resources;
        ArrayNode written = JsonNodeFactory.instance.arrayNode();
        for (PersistentVolume volume : volumes) {
            Resource disk = Objects.requireNonNullElse(volume.in(resources), partFor(volume, rest));
            rest = rest.contains(Resources.of(disk)) ? rest.minus(Resources.of(disk)) : rest;
            ObjectNode entry = write(disk, role);
            TraitsJson.writeVolume(volume.persistenceId(), volume.containerPath(), entry);
            written.add(entry);
        }
        return write(rest, role).addAll(written);
    }

    static List<PersistentVolume> readVolumes(JsonPart array) {
        List<PersistentVolume> volumes = new ArrayList<>();
        for (JsonPart entry : array.elements(part -> part)) {
            JsonPart disk = entry.find("disk");
            JsonPart persistence = disk == null ? null : disk.find("persistence");
            if (disk != null && persistence != null) {
                volumes.add(new PersistentVolume(
                        persistence.get("id").text(),
                        disk.get("volume").get("container_path").text(),
                        entry.get("scalar").get("value").decimal().longValue()));
            }
        }
        return volumes;
    }

    /** The persistence ids in a list of volumes. */
    static List<String> readPersistenceIds(JsonPart array) {
        return array.elements(
                volume -> volume.get("disk").get("persistence").get("id").text());
    }

    /** A volume with only its persistence id. */
    static ObjectNode writePersistenceId(String id) {
        ObjectNode volume = CommonJson.object().put("name", Resources.DISK).put("type", "SCALAR");
        volume.putObject("disk").putObject("persistence").put("id", id);
        return volume;
    }

    /** The role that the first entry is allocated to; null if it is missing. */
    static @Nullable String readAllocationRole(JsonPart array) {
        for (JsonPart entry : array.elements(part -> part)) {
            JsonPart allocation = entry.find("allocation_info");
            if (allocation != null && allocation.find("role") != null) {
                return allocation.get("role").text();
            }
        }
        return null;
    }

    static ArrayNode write(Attributes attributes) {
        return Json.array(attributes.values().entrySet(), attribute -> {
            ObjectNode object = CommonJson.object().put("name", attribute.getKey());
            writeValue(object, attribute.getValue());
            return object;
        });
    }

    static Attributes readAttributes(JsonPart array) {
        Map<String, Value> values = new TreeMap<>();
        for (JsonPart attribute : array.elements(part -> part)) {
            values.put(attribute.get("name").text(), readValue(attribute));
        }
        return new Attributes(values);
    }

    private static ObjectNode write(Resource resource, @Nullable String allocationRole) {
        ObjectNode object = CommonJson.object().put("name", Revocable.plainName(resource.name()));
        writeValue(object, resource.value());
        object.put("role", resource.role());
        TraitsJson.write(resource.traits(), object);
        if (Revocable.is(resource.name())) {
            object.putObject("revocable");
        }
        if (allocationRole != null) {
            object.putObject("allocation_info").put("role", allocationRole);
        }
        return object;
    }

    static Resource readOne(JsonPart part) {
        return readOne(part, false);
    }

    private static Resource readOne(JsonPart part, boolean inTask) {
        String name = readName(part);
        String role = TraitsJson.readRole(part);
        Traits traits = TraitsJson.read(part, inTask);
        Value value = readValue(part);
        return part.checked(() -> new Resource(name, role, value, traits));
    }

    private static String readName(JsonPart part) {
        String name = part.get("name").text();
        if (part.find("revocable") == null) {
            return name;
        }
        if (!Revocable.is(Revocable.name(name))) {
            throw part.wrong("'" + name + "' cannot be revocable; agents lend only cpus and mem");
        }
        return Revocable.name(name);
    }

    private static void writeValue(ObjectNode object, Value value) {
        if (value instanceof Value.Scalar scalar) {
            object.put("type", "SCALAR").putObject("scalar").set("value", CommonJson.thousandths(scalar.milli()));
        } else if (value instanceof Value.Ranges ranges) {
            object.put("type", "RANGES")
                    .putObject("ranges")
                    .set("range", Json.array(ranges.ranges(), ResourceJson::write));
        } else if (value instanceof Value.Items items) {
            object.put("type", "SET").putObject("set").set("item", Json.texts(items.items()));
        } else if (value instanceof Value.Text text) {
            object.put("type", "TEXT").putObject("text").put("value", text.text());
        } else {
            throw new IllegalStateException("unknown kind of value " + value);
        }
    }

    private static JsonNode write(PortRange range) {
        return CommonJson.object().put("begin", range.begin()).put("end", range.end());
    }

    private static Value readValue(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "SCALAR":
                JsonPart number = part.get("scalar").get("value");
                return number.checked(() -> Value.Scalar.of(number.decimal().doubleValue()));
            case "RANGES":
                return new Value.Ranges(
                        part.get("ranges", ranges -> ranges.list("range", ResourceJson::readRange), List.of()));
            case "SET":
                return new Value.Items(
                        new TreeSet<>(part.get("set", set -> set.list("item", JsonPart::text), List.of())));
            case "TEXT":
                return new Value.Text(part.get("text").get("value").text());
            default:
                throw part.wrong("type '" + type + "' is not one of SCALAR, RANGES, SET, TEXT");
        }
    }

    private static PortRange readRange(JsonPart part) {
        return part.checked(
                () -> new PortRange(part.get("begin").whole(), part.get("end").whole()));
    }

    private static Resource partFor(PersistentVolume volume, Resources resources) {
        Value.Scalar size = new Value.Scalar(Math.multiplyExact(volume.sizeMb(), 1000));
        for (Resource resource : resources) {
            if (resource.name().equals(Resources.DISK)
                    && resource.traits().volume() == null
                    && resource.milli() >= size.milli()) {
                return resource.with(size);
            }
        }
        return new Resource(Resources.DISK, Resources.UNRESERVED, size);
    }
}
