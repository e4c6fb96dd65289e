package io.slipway.vips.copy;

import io.slipway.http.VersionedFeed;
import io.slipway.json.Json;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The leader's side: it sends a node what has changed since the version that the node has. Thread-safe. */
public final class VipChanges {
    /** Where nodes ask for them. */
    public static final String PATH = "/net/v1/vips/changes";

    /** How long a request waits for a change. */
    public static final Duration WAIT = Duration.ofSeconds(5);

    private static final int VERSIONS = 32;

    private final VersionedFeed<VipTable> feed;

    /** @param process tells its versions from those of other masters and earlier processes */
    public VipChanges(String process) {
        this.feed = new VersionedFeed<>(process, VERSIONS);
    }

    /** The last table; empty if this master does not lead, or has none yet. */
    public Optional<VipTable> table() {
        return feed.present();
    }

    /** Makes a table the present one. */
    public void publish(VipTable table) {
        if (!table().equals(Optional.of(table))) {
            feed.publish(table);
        }
    }

    /** This master no longer leads. */
    public void withdraw() {
        feed.withdraw();
    }

    /** The changes after a version, when there are any or after {@link #WAIT}; empty without a table. */
    public CompletableFuture<Optional<byte[]>> since(String known) {
        return feed.awaitChange(known, WAIT).thenApply(any -> now(known));
    }

    /** The changes after a version, without waiting for any; empty without a table. */
    public Optional<byte[]> now(String known) {
        return feed.page(known, VipChanges::page);
    }

    private static byte[] page(Optional<VipTable> known, VipTable table, String version) {
        return Json.bytes(VipJson.changes(known.orElse(VipTable.EMPTY), table)
                .put("reset", known.isEmpty())
                .put("version", version));
    }
}
