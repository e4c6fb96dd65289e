package io.slipway.vips.copy;

import io.slipway.http.LongPolls;
import io.slipway.json.Json;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The leader's side: it sends a node what has changed since the version that the node has. Thread-safe. */
public final class VipChanges {
    /** Where nodes ask for them. */
    public static final String PATH = "/net/v1/vips/changes";

    /** How long a request waits for a change. */
    public static final Duration WAIT = Duration.ofSeconds(5);

    private static final int VERSIONS = 32;

    private final String process;
    private final Map<String, VipTable> tables = new LinkedHashMap<>();
    private final LongPolls waiting = new LongPolls();

    /** The changes up to the present version, by where they begin: most nodes ask for the same. */
    private final Map<String, byte[]> written = new HashMap<>();

    private String version = "";
    private long versions;

    /** @param process tells its versions from those of other masters and earlier processes */
    public VipChanges(String process) {
        this.process = process;
    }

    /** The last table; empty if this master does not lead, or has none yet. */
    public synchronized Optional<VipTable> table() {
        return Optional.ofNullable(tables.get(version));
    }

    /** Makes a table the present one. */
    public void publish(VipTable table) {
        synchronized (this) {
            if (table.equals(tables.get(version))) {
                return;
            }
            version = process + "-" + ++versions;
            tables.put(version, table);
            if (tables.size() > VERSIONS) {
                tables.remove(tables.keySet().iterator().next());
            }
            written.clear();
        }
        waiting.wake();
    }

    /** This master no longer leads. */
    public void withdraw() {
        synchronized (this) {
            version = "";
            tables.clear();
            written.clear();
        }
        waiting.wake();
    }

    /** The changes after a version, when there are any or after {@link #WAIT}; empty without a table. */
    public synchronized CompletableFuture<Optional<byte[]>> since(String known) {
        if (version.isEmpty() || !version.equals(known)) {
            return CompletableFuture.completedFuture(now(known));
        }
        return waiting.await(WAIT).thenApply(any -> now(known));
    }

    private synchronized Optional<byte[]> now(String known) {
        return table().map(table -> written.computeIfAbsent(
                tables.containsKey(known) ? known : "",
                from -> Json.bytes(VipJson.changes(tables.getOrDefault(from, VipTable.EMPTY), table)
                        .put("reset", from.isEmpty())
                        .put("version", version))));
    }
}
