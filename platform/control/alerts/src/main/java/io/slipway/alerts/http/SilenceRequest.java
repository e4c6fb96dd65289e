package io.slipway.alerts.http;

import io.slipway.alerts.state.Silence;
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

/** The body of a request that sets a silence. */
record SilenceRequest(
        Optional<String> problem,
        Optional<String> kind,
        Optional<String> subject,
        Optional<String> path,
        long seconds,
        Optional<String> reason) {
    private static final Duration LONGEST = Duration.ofDays(90);
    private static final int TEXT_MAX = 500;

    /** @param present the problems that the caller sees */
    Silence silence(String id, String by, List<Problem> present, Instant now) {
        Fields.check(
                Stream.of(problem, kind, subject, path)
                        .flatMap(Optional::stream)
                        .anyMatch(text -> !text.isBlank()),
                "name a problem, a kind, a subject or a path; the path / silences everything");
        Fields.check(
                seconds > 0 && seconds <= LONGEST.toSeconds(),
                "the silence would last " + seconds + " s; expected 1 s to " + LONGEST.toDays() + " days");
        return new Silence(
                Fields.name("the id", id),
                line("problem", problem),
                line("kind", kind),
                line("subject", subject),
                scope(present),
                now.plusSeconds(seconds).truncatedTo(ChronoUnit.MILLIS),
                by,
                line("reason", reason));
    }

    /** @param present all problems, because a node of a later release may report another kind */
    void checkKind(List<Problem> present) {
        String given = line("kind", kind);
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
        String given = line("path", path);
        WrittenId.emptyPart(given).filter(any -> !line("path", path).isEmpty()).ifPresent(why -> {
            throw new HttpError(400, "the path " + why);
        });
        String id = line("problem", problem);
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
