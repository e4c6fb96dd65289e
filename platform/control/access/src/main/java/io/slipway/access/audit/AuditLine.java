package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;

/** One entry of the audit log. Its fields depend on its kind. */
record AuditLine(JsonNode json, Instant time) {
    static final Comparator<AuditLine> BY_TIME =
            Comparator.comparing(AuditLine::time).thenComparingLong(AuditLine::id);

    static AuditLine of(JsonNode json) {
        try {
            return new AuditLine(json, Instant.parse(json.path("time").asText()));
        } catch (DateTimeParseException e) {
            return new AuditLine(json, Instant.EPOCH); // a damaged line must not hold up those after it
        }
    }

    long id() {
        return json.path("id").asLong();
    }

    String field(String name) {
        return json.path(name).asText();
    }

    boolean isAnonymous() {
        return isAnonymous(field("kind"), field("outcome"));
    }

    /** Whether anybody can cause such a line, without credentials. */
    static boolean isAnonymous(String kind, String outcome) {
        return kind.equals("login") && !outcome.equals("done");
    }
}
