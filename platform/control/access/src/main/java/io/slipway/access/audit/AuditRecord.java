package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;

/** The records of the audit log in the replicated log. */
sealed interface AuditRecord {
    /** A secret of the masters, which they send with their lines: without TLS nothing else tells them from agents. */
    record Opened(String proof) implements AuditRecord {}

    /**
     * The next lines of a master's file.
     *
     * @param after the last line of that file that was copied before
     */
    record Copied(String master, String file, Mark after, List<JsonNode> lines) implements AuditRecord {}

    /** A line of a file. Ids begin again on a new disk, so the time is needed too. */
    record Mark(long id, Instant time) {
        static final Mark START = new Mark(0, Instant.EPOCH);

        static Mark of(JsonNode json) {
            AuditLine line = AuditLine.of(json);
            return new Mark(line.id(), line.time());
        }
    }
}
