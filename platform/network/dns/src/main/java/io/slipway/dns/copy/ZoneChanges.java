package io.slipway.dns.copy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.http.VersionedFeed;
import io.slipway.json.Json;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.List;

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
    private final VersionedFeed<PersistentMap<String, Entry>> sent;

    /** @param process tells its versions from those of other masters and earlier processes */
    public ZoneChanges(Directory directory, String process) {
        this.directory = directory;
        this.sent = new VersionedFeed<>(process, VERSIONS);
    }

    /** The changes after a version; with {@code reset}, if that is unknown, those after nothing. */
    public synchronized ObjectNode since(String version) {
        boolean complete = directory.isComplete();
        PersistentMap<String, Entry> present = directory.zone().entries();
        PersistentMap<String, Entry> reached = sent.at(version).orElse(PersistentMap.of());
        List<String> keys = new ArrayList<>();
        reached.changesTo(present, (key, before, after) -> keys.add(key));
        ObjectNode page = Json.object()
                .put("reset", sent.at(version).isEmpty())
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
        boolean unchanged = keys.isEmpty() && sent.at(version).isPresent();
        return page.put("version", unchanged ? version : sent.publish(keys.size() > PAGE ? reached : present));
    }
}
