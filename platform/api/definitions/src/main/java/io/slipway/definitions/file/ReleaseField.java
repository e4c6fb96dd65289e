package io.slipway.definitions.file;

import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.marathonapi.catalogue.Shape;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code release} of a file. Pure.
 *
 * @param autoRollback null leaves it to the cluster
 * @param maxFailures null for the command's default
 * @param staging steps, checks and their times, as the API has them
 * @param onNewCommit null for the command's default
 */
public record ReleaseField(
        String strategy,
        @Nullable Boolean autoRollback,
        Duration timeout,
        @Nullable Integer maxFailures,
        Json staging,
        @Nullable String onNewCommit) {
    /** The strategy without steps. */
    public static final String ROLLING = "rolling";

    /**
     * Reads it.
     *
     * @param field with the types of the catalogue, and its times in seconds
     * @throws DeployException (invalid) if a step or a check cannot be read
     */
    public static ReleaseField of(Json field) {
        String strategy = field.get("strategy").text(usual("strategy")).toLowerCase(Locale.ROOT);
        Json staging = Staging.json(
                field.get("steps").items().stream()
                        .map(step -> step.text(step.toString()))
                        .toList(),
                field.get("checks").equals(Json.texts(List.of()))
                        ? List.of("none")
                        : field.get("checks").texts(),
                time(field.get("keepOld")),
                time(field.get("holdTimeout")));
        if (strategy.equals(ROLLING) && !staging.fields().isEmpty()) {
            throw DeployException.invalid(
                    "steps, checks, keepOld and holdTimeout need the strategy blue-green or canary.");
        }
        return new ReleaseField(
                strategy,
                field.get("autoRollback").isMissing()
                        ? null
                        : field.get("autoRollback").flag(false),
                Objects.requireNonNullElse(
                        time(field.get("timeout")), Duration.ofSeconds(Long.parseLong(usual("timeout")))),
                field.get("maxFailures").number().map(BigDecimal::intValue).orElse(null),
                staging,
                field.get("onNewCommit")
                        .text()
                        .map(text -> text.toLowerCase(Locale.ROOT))
                        .orElse(null));
    }

    /** The default of one of its fields in the catalogue. */
    public static String usual(String name) {
        return Objects.requireNonNull(new Shape.Struct("Release").fields().get(name))
                .usual();
    }

    private static @Nullable Duration time(Json seconds) {
        return seconds.number().isEmpty() ? null : Duration.ofMillis(Math.round(seconds.decimal(0) * 1000));
    }

    /** The fields of the API whose values the cluster can refuse. */
    public Json policy() {
        return staging.with("strategy", strategy)
                .with("timeoutSeconds", ReleasePolicy.seconds(timeout))
                .with("maxFailures", Objects.requireNonNullElse(maxFailures, 0));
    }
}
