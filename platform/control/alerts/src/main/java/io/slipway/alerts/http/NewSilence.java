package io.slipway.alerts.http;

import io.slipway.alerts.state.Silence;
import io.slipway.client.Alerts;
import io.slipway.http.HttpError;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemKinds;
import io.slipway.runtime.text.WrittenId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a request that sets a silence, and makes the silence of it. */
record NewSilence(Alerts.SilenceRequest body) {
    private static final Duration LONGEST = Duration.ofDays(90);
    private static final int TEXT_MAX = 500;

    /** @param present the problems that the caller sees */
    Silence silence(String id, String by, List<Problem> present, Instant now) {
        Fields.check(
                Stream.of(body.problem(), body.kind(), body.subject(), body.path())
                        .flatMap(Optional::stream)
                        .anyMatch(text -> !text.isBlank()),
                "name a problem, a kind, a subject or a path; the path / silences everything");
        Fields.check(
                body.seconds() > 0 && body.seconds() <= LONGEST.toSeconds(),
                "the silence would last " + body.seconds() + " s; expected 1 s to " + LONGEST.toDays() + " days");
        return new Silence(
                Fields.name("the id", id),
                line("problem", body.problem()),
                line("kind", body.kind()),
                line("subject", body.subject()),
                scope(present),
                now.plusSeconds(body.seconds()).truncatedTo(ChronoUnit.MILLIS),
                by,
                line("reason", body.reason()));
    }

    /** @param present all problems, because a node of a later release may report another kind */
    void checkKind(List<Problem> present) {
        String given = line("kind", body.kind());
        if (!given.isEmpty()
                && !ProblemKinds.ALL.contains(given)
                && present.stream().noneMatch(one -> one.kind().equals(given))) {
            throw new HttpError(
                    422,
                    "there is no kind of problem '" + given + "'; expected one of "
                            + String.join(", ", ProblemKinds.ALL));
        }
    }

    /** The path decides who may set and see the silence. One for a single problem gets the path of that. */
    private String scope(List<Problem> present) {
        String given = line("path", body.path());
        WrittenId.emptyPart(given)
                .filter(any -> !line("path", body.path()).isEmpty())
                .ifPresent(why -> {
                    throw new HttpError(400, "the path " + why);
                });
        String id = line("problem", body.problem());
        if (given.isEmpty() && !id.isEmpty()) {
            given = present.stream()
                    .filter(one -> one.id().equals(id))
                    .map(Problem::path)
                    .findAny()
                    .orElseThrow(() -> new HttpError(
                            404,
                            "there is no problem '" + id + "' now; 'slipway health --json' has their ids."
                                    + " To silence an app or a node, also in advance, use --path or --subject"));
        }
        return Stream.of(given.split("/"))
                .filter(part -> !part.isEmpty())
                .map(part -> Fields.name("in the path,", part))
                .collect(Collectors.joining("/", "/", ""));
    }

    private static String line(String field, Optional<String> value) {
        String text = value.orElse("").strip();
        Fields.check(
                text.length() <= TEXT_MAX && text.chars().noneMatch(Character::isISOControl),
                "the " + field + " is not one line of at most " + TEXT_MAX + " characters");
        return text;
    }
}
