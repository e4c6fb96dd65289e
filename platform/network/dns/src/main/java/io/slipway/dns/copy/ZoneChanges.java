package io.slipway.dns.copy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.json.Json;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The leader's side: it remembers what it has sent, which costs little because versions share their entries, and sends
 * the difference. Thread-safe.
 */
public final class ZoneChanges {
    /** Where masters ask for them. */
    public static final String PATH = "/mesos_dns/v1/changes";

    static final int PAGE = 20_000;

    private static final int VERSIONS = 32;

    private final Directory directory;
    private final String process;
    private final Map<String, PersistentMap<String, Entry>> sent = new LinkedHashMap<>(16, 0.75f, true);
    private long versions;

    /** @param process tells its versions from those of other masters and earlier processes */
    public ZoneChanges(Directory directory, String process) {
        this.directory = directory;
        this.process = process;
    }

    /** The changes after a version; with {@code reset}, if that is unknown, those after nothing. */
    public synchronized ObjectNode since(String version) {
        boolean complete = directory.isComplete();
        PersistentMap<String, Entry> present = directory.zone().entries();
        PersistentMap<String, Entry> reached = sent.getOrDefault(version, PersistentMap.of());
        List<String> keys = new ArrayList<>();
        reached.changesTo(present, (key, before, after) -> keys.add(key));
        ObjectNode page = Json.object()
                .put("reset", !sent.containsKey(version))
                .put("more", keys.size() > PAGE)
                .put("complete", complete);
        for (String key : keys.subList(0, Math.min(PAGE, keys.size()))) {
            Entry entry = present.get(key);
            if (entry == null) {
                page.withArrayProperty("remove").add(key);
                reached = reached.without(key);
            } else {
                page.withArrayProperty("put").add(EntryJson.write(entry));
                reached = reached.with(key, entry);
            }
        }
        String next = keys.isEmpty() && sent.containsKey(version) ? version : process + "-" + ++versions;
        sent.put(next, keys.size() > PAGE ? reached : present);
        if (sent.size() > VERSIONS) {
            sent.remove(sent.keySet().iterator().next());
        }
        return page.put("version", next);
    }
}
