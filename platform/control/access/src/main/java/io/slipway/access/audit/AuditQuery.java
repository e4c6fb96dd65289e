package io.slipway.access.audit;

import io.slipway.http.Query;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which lines of the audit log are wanted. Empty texts match all.
 *
 * @param last at most so many, the newest
 * @param until exclusive, so that the time of the first line leads to the page before
 * @param teams only lines about these teams, each from its time on; empty for all lines
 */
record AuditQuery(int last, String who, String outcome, Instant since, Instant until, Map<String, Instant> teams) {
    private static final int LAST_MAX = 1000;

    /** @throws IllegalArgumentException with the parameter that is wrong */
    static AuditQuery of(Query query, Map<String, Instant> teams) {
        String last = query.first("last").orElse("100");
        if (!last.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException("last=" + last + ": expected a whole number from 1 to " + LAST_MAX);
        }
        String outcome = query.first("outcome").orElse("");
        if (!outcome.matches("|done|refused|failed")) {
            throw new IllegalArgumentException("outcome=" + outcome + ": expected done, refused or failed");
        }
        return new AuditQuery(
                Math.min(LAST_MAX, Integer.parseInt(last)),
                query.first("who").orElse(""),
                outcome,
                time(query, "since").orElse(Instant.MIN),
                time(query, "until").orElse(Instant.MAX),
                teams);
    }

    private static Optional<Instant> time(Query query, String name) {
        try {
            return query.first(name).map(Instant::parse);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    name + "=" + e.getParsedString() + ": expected a time such as 2026-12-30T08:00:00Z", e);
        }
    }

    boolean matches(AuditLine line) {
        return (who.isEmpty() || who.equals(line.field("who")))
                && (outcome.isEmpty() || outcome.equals(line.field("outcome")))
                && !line.time().isBefore(since)
                && line.time().isBefore(until)
                && (teams.isEmpty()
                        || line.teams().anyMatch(team -> line.time().isAfter(teams.getOrDefault(team, Instant.MAX))));
    }

    /** The newest of these lines, oldest first. Failed logins displace at most half of the others. */
    List<AuditLine> select(List<AuditLine> matching) {
        Map<Boolean, List<AuditLine>> anonymous =
                matching.stream().collect(Collectors.partitioningBy(AuditLine::isAnonymous));
        List<AuditLine> lines = new ArrayList<>(anonymous.getOrDefault(false, List.of()));
        lines.addAll(newest(anonymous.getOrDefault(true, List.of()), last - Math.min(lines.size(), last / 2)));
        return newest(lines, last);
    }

    static List<AuditLine> newest(List<AuditLine> lines, int count) {
        return lines.stream()
                .sorted(AuditLine.BY_TIME)
                .skip(Math.max(0, lines.size() - count))
                .toList();
    }
}
