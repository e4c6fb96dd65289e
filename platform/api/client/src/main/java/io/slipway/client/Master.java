package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A master, as seen by the one that has responded.
 *
 * @param id never changes
 * @param host with the port, its address for the other masters
 * @param role {@code leader}, {@code follower} or {@code candidate}
 * @param lag how many entries of the log it has not received yet; empty if that is unknown
 * @param silentMs the time since its last response to the leader; empty if that is unknown
 * @param version of Slipway; like the commit, empty if it is unknown
 * @param url that of its API port; empty if it has never led
 */
public record Master(
        String id,
        String host,
        int port,
        String role,
        long term,
        @JsonProperty("last_index") Optional<Long> lastIndex,
        Optional<Long> lag,
        @JsonProperty("silent_ms") Optional<Long> silentMs,
        @OmitEmpty String version,
        @OmitEmpty String commit,
        @OmitEmpty String url)
        implements JsonRecord {
    /** All masters. */
    public record Listing(
            Optional<String> leader,
            @JsonProperty("last_backup") Optional<Instant> lastBackup,
            List<Master> masters) {}

    /**
     * The request that adds a master.
     *
     * @param replace the master whose place it takes
     */
    public record NewMember(Optional<String> id, Optional<String> host, Optional<Long> port, Optional<String> replace)
            implements JsonRecord {}

    /** Returns the address for the other masters, {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}
