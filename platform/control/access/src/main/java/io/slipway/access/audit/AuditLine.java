package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.paths.PathSegments;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One entry of the audit log. Its fields depend on its kind. */
record AuditLine(JsonNode json, Instant time) {
    static final Comparator<AuditLine> BY_TIME =
            Comparator.comparing(AuditLine::time).thenComparingLong(AuditLine::id);

    private static final Pattern OF_TEAM = Pattern.compile("/(?:slipway/v1/teams|secrets/v1/[^/]+/[^/]+)/([^/]+).*");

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

    /** The top-level names that the request was about. */
    Stream<String> teams() {
        Matcher path = OF_TEAM.matcher("/" + String.join("/", PathSegments.of(field("path"))));
        return Stream.concat(
                        Stream.of(field("team"), path.matches() ? path.group(1) : ""),
                        Stream.of(field("concerns").split(" "))
                                .filter(one -> one.startsWith("/"))
                                .map(one -> one.split("/", 3)[1]))
                .filter(name -> !name.isEmpty());
    }

    boolean isAnonymous() {
        return isAnonymous(field("kind"), field("outcome"));
    }

    /** Whether anybody can cause such a line, without credentials. */
    static boolean isAnonymous(String kind, String outcome) {
        return kind.equals("login") && !outcome.equals("done");
    }
}
