package io.slipway.overview.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The ids that have changed, by kind. Not thread-safe. */
public final class Changes {
    /** As an id: any of its kind. As a kind: everything. */
    static final String ANY = "*";

    private static final int IDS_MAX = 100;

    private final Map<String, Set<String>> ids = new TreeMap<>();

    /** For a reader that may have missed something. */
    static Changes everything() {
        Changes changes = new Changes();
        changes.add(ANY, ANY);
        return changes;
    }

    /** Adds an id. Many ids of a kind are replaced by {@link #ANY}, so that a report stays small. */
    public void add(String kind, String id) {
        Set<String> known = ids.computeIfAbsent(kind, _ -> new TreeSet<>());
        if (!known.contains(ANY) && known.add(id) && (known.size() > IDS_MAX || id.equals(ANY))) {
            known.clear();
            known.add(ANY);
        }
    }

    void addAll(Changes others) {
        others.ids.forEach((kind, some) -> some.forEach(id -> add(kind, id)));
    }

    boolean isEmpty() {
        return ids.isEmpty();
    }

    ObjectNode json() {
        ObjectNode json = Json.object();
        ids.forEach((kind, some) -> json.set(kind, Json.texts(some)));
        return json;
    }
}
