package io.slipway.membership;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;

/**
 * A record of the log: a master has become the leader, or as the leader has sent a backup.
 *
 * @param id its id among the members of the log
 * @param url its own front door, as the other masters and their clients reach it
 * @param backup when it sent one; empty in its first record
 */
record LeaderRecord(
        @JsonProperty("master") String id,
        @JsonProperty("door") URI url,
        Optional<Instant> backup) {
    LeaderRecord(String id, URI url) {
        this(id, url, Optional.empty());
    }
}
