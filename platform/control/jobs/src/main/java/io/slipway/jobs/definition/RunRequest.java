package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.ValidationFailure;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request for one run, or for a backfill.
 *
 * @param from the start of the interval or period; null for none
 * @param to its end, after {@code from}; null for none
 * @param schedule whose times a backfill takes; may be empty
 * @param env variables of one run
 */
public record RunRequest(@Nullable Instant from, @Nullable Instant to, String schedule, Map<String, String> env) {
    private static final int ENV_CHARACTERS_MAX = 4_096;

    /** @throws ValidationFailure with all problems */
    public static RunRequest read(JsonNode json, boolean backfill) {
        Fields.Findings findings = new Fields.Findings();
        Fields fields = new Fields(null, json, "", findings);
        Instant from = time(fields, "from", backfill || json.hasNonNull("to"));
        Instant to = time(fields, "to", !backfill && json.hasNonNull("from"));
        if (from != null && to != null && !from.isBefore(to)) {
            fields.wrong("to", "is " + to + "; expected a time after " + from);
        }
        RunRequest request = new RunRequest(from, to, fields.text("schedule", ""), fields.texts("env"));
        if (backfill && !request.env.isEmpty()) {
            fields.wrong("env", "is only for a single run; put it into the job");
        } else if (request.env.toString().length() > ENV_CHARACTERS_MAX) {
            fields.wrong("env", "has more than " + ENV_CHARACTERS_MAX + " characters; put long values into the job");
        }
        if (!findings.violations().isEmpty()) {
            throw ValidationFailure.notValid(findings.violations());
        }
        return request;
    }

    private static @Nullable Instant time(Fields fields, String name, boolean required) {
        if (!required && fields.get(name) == null) {
            return null;
        }
        String text = fields.text(name, "");
        Optional<OffsetDateTime> time = parse(text).filter(one -> one.getYear() >= 1970 && one.getYear() <= 9999);
        if (time.isEmpty()) {
            fields.wrong(
                    name,
                    "is " + (text.isEmpty() ? "missing" : "'" + text + "'")
                            + "; expected a time such as 2026-06-01T00:00:00Z");
        }
        return time.map(one -> one.toInstant().truncatedTo(ChronoUnit.MILLIS)).orElse(null);
    }

    /** Also in the form of Metronome's answers, whose offset has no colon. */
    private static Optional<OffsetDateTime> parse(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
