package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps what Slipway adds to Marathon's definitions when a client replaces one without knowing about it.
 *
 * @param client who sends the request
 * @param root the tree before the change
 */
public record Additions(Client client, Group root) {
    /** The request header with which a client says that it knows the additions, by the value {@code all}. */
    public static final String HEADER = "X-Slipway-Fields";

    /** What a client knows of the additions. */
    public enum Client {
        /** It knows them: what it leaves out is removed. */
        AWARE,
        /** It gets them, but may read them into types that have no place for them. */
        UNKNOWN,
        /** It does not get them. marathon-python fails on them, and can only be told by its HTTP library. */
        STRICT;

        /** Recognises it by the headers of its request. */
        public static Client of(Function<String, Optional<String>> headers) {
            if (headers.apply(HEADER).filter("all"::equals).isPresent()) {
                return AWARE;
            }
            return headers.apply("User-Agent").orElse("").startsWith("python-requests/") ? STRICT : UNKNOWN;
        }
    }

    /** Only a definition that was read from the API has a version; one that somebody wrote means what it says. */
    private boolean mayHaveDropped(JsonNode sent) {
        return client != Client.AWARE && (sent.has("version") || sent.has("versionInfo"));
    }

    /**
     * Completes an app, and returns a warning for each addition that it has kept.
     *
     * @param sent the app as the client sent it
     * @param fields its translated fields, which get the additions
     */
    List<String> keepInApp(PathId id, JsonNode sent, ObjectNode fields, AppRequests.Kind kind) {
        boolean keeps = !id.isRoot() && (client == Client.STRICT || mayHaveDropped(sent));
        AppDefinition current = keeps ? root.app(id).orElse(null) : null;
        List<String> kept = new ArrayList<>();
        if (current == null) {
            return kept;
        }
        ObjectNode stored = AppJson.write(current);
        if (kind == AppRequests.Kind.WHOLE) {
            for (String name : leftOut("App", sent, stored)) {
                fields.set(name, stored.get(name));
                kept.add(warning(name, id.toString()));
            }
        }
        kept.addAll(keepInVolumes(
                "Volume", "containerPath", fields.at("/container/volumes"), stored.at("/container/volumes")));
        if (mayHaveDropped(sent)) {
            kept.addAll(keepInFiles(fields.path("fetch"), stored.path("fetch")));
        }
        return kept;
    }

    /** Completes a pod, and returns a warning for each addition that it has kept. */
    public List<String> keepInPod(PathId id, JsonNode sent) {
        List<String> kept = new ArrayList<>();
        PodDefinition current = mayHaveDropped(sent) ? root.pod(id).orElse(null) : null;
        if (current != null) {
            if (sent instanceof ObjectNode pod && !sent.has("scheduling")) {
                pod.putObject("scheduling");
            }
            ObjectNode whole = PodJson.write(current);
            kept.addAll(keep("PodScheduling", sent.path("scheduling"), whole.path("scheduling"), id.toString()));
            kept.addAll(keep("Pod", sent, whole, id.toString()));
            kept.addAll(keepInVolumes("PodVolume", "name", sent.path("volumes"), whole.path("volumes")));
            for (JsonNode stored : whole.path("containers")) {
                for (JsonNode container : sent.path("containers")) {
                    if (container.path("name").equals(stored.path("name"))) {
                        kept.addAll(keepInFiles(container.path("artifacts"), stored.path("artifacts")));
                        kept.addAll(keep("PodContainer", container, stored, id.toString()));
                    }
                }
            }
        }
        return kept;
    }

    /**
     * Adds the additions of {@code stored} that {@code sent} does not name. Returns warnings.
     *
     * @param object what both are in the catalogue
     */
    public static List<String> keep(String object, JsonNode sent, JsonNode stored, String owner) {
        List<String> kept = new ArrayList<>();
        if (sent instanceof ObjectNode fields) {
            for (String name : leftOut(object, sent, stored)) {
                fields.set(name, stored.get(name));
                kept.add(warning(name, owner));
            }
        }
        return kept;
    }

    /** A volume that has come back without any source is the named one that it was. */
    private static List<String> keepInVolumes(String object, String key, JsonNode sent, JsonNode stored) {
        List<String> kept = new ArrayList<>();
        for (JsonNode volume : sent) {
            if (Stream.of("hostPath", "host", "persistent", "external", "secret")
                    .noneMatch(volume::hasNonNull)) {
                stored.valueStream()
                        .filter(one -> one.path(key).equals(volume.path(key)))
                        .forEach(one -> kept.addAll(keep(
                                object, volume, one, "volume " + one.path(key).asText())));
            }
        }
        return kept;
    }

    private static List<String> leftOut(String object, JsonNode sent, JsonNode stored) {
        List<String> added = Catalogue.names(object, Field::isAdded);
        return stored.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> added.contains(name) && !sent.has(name))
                .toList();
    }

    /** Gives each download the additions of the stored one with the same {@code uri}. Returns warnings. */
    public static List<String> keepInFiles(JsonNode sent, JsonNode stored) {
        List<String> kept = new ArrayList<>();
        Catalogue.names("Artifact", Field::isAdded).forEach(field -> kept.addAll(keepInFiles(sent, stored, field)));
        return kept;
    }

    /** Gives each file the field of the stored one with the same {@code uri}, in their order. Returns warnings. */
    public static List<String> keepInFiles(JsonNode sent, JsonNode stored, String field) {
        List<String> kept = new ArrayList<>();
        List<JsonNode> unmatched = new ArrayList<>();
        stored.forEach(unmatched::add);
        for (JsonNode file : sent) {
            JsonNode before = unmatched.stream()
                    .filter(one -> one.path("uri").equals(file.path("uri")))
                    .findFirst()
                    .orElse(file);
            unmatched.remove(before);
            if (file instanceof ObjectNode object && !file.has(field) && before.hasNonNull(field)) {
                object.set(field, before.get(field));
                kept.add(warning(field, file.path("uri").asText()));
            }
        }
        return kept;
    }

    /** Tells a client that a field was kept, and how to remove it. */
    public static String warning(String field, String owner) {
        return owner + " keeps its " + field + ", which the request does not name; send null to remove it";
    }
}
