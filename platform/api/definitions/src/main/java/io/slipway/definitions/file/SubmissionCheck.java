package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.FieldPath;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a file into what is sent, or refuses it as invalid: each field is applied or refused, never ignored. What
 * depends on the cluster is checked by the masters.
 */
public final class SubmissionCheck {
    private SubmissionCheck() {}

    /** For something new. */
    public static Definition adding(Definition file, Kind kind) {
        return withoutRelease(file, checked(file, kind));
    }

    /** For a question about a file, such as whether it fits. */
    public static Definition asking(Definition file) {
        return file.as(releasing(file));
    }

    /** For {@code deploy}. */
    public static TranslatedDefinition releasing(Definition file) {
        return checked(file, Kind.of(file.json()));
    }

    /** The field {@code release}, after {@link #releasing}. */
    public static ReleaseField policy(Definition file, TranslatedDefinition translated) {
        try {
            return ReleaseField.of(translated.release());
        } catch (DeployException e) {
            throw refusal(file, "/release", String.valueOf(e.getMessage()));
        }
    }

    /** For an update of what has this id. That of an app replaces only the fields that the file has. */
    public static Definition updating(Definition file, Kind kind, String id) {
        Json given = file.json().get("id");
        given.text()
                .filter(other -> !id.equals(kind == Kind.JOB ? Member.jobId(other) : other))
                .filter(other -> other.startsWith("/") || !id.endsWith("/" + other))
                .ifPresent(other -> {
                    throw refusal(
                            file, "/id", "is '" + other + "', but this would change " + id + "; correct one of them.");
                });
        if (kind == Kind.APP) {
            refuseShortFields(file);
        }
        Definition sent =
                withoutRelease(file, checked(new Definition(file.json().with("id", id), file.places()), kind));
        return new Definition(
                kind == Kind.JOB ? sent.json() : sent.json().with("id", given), sent.places(), sent.names());
    }

    /** In an update of single fields, {@code image} would replace the container, and {@code hosts} all labels. */
    private static void refuseShortFields(Definition file) {
        Stream<FieldPath> written = Kind.APP.shape().fields().values().stream()
                .filter(field -> field.use() == Field.Use.SHORT)
                .map(field -> FieldPath.ROOT.below(field.name()))
                .filter(path -> !path.in(file.json()).isMissing());
        Optional<FieldPath> first = Stream.concat(
                        written, TranslatedDefinition.of(file.json(), Kind.APP).origins().values().stream())
                .findFirst();
        if (first.isPresent()) {
            throw refusal(
                    file, first.get().toString(), "the short form is for whole definitions; use 'slipway deploy -f'.");
        }
    }

    private static DeployException refusal(Definition file, String path, String text) {
        Finding wrong = Finding.at(
                file.places().apply(path), Finding.Code.SHORT_FORM, path, EscapedText.line(path) + ": " + text);
        return DeployException.invalid(wrong.placed()).with(List.of(wrong));
    }

    private static TranslatedDefinition checked(Definition file, Kind kind) {
        TranslatedDefinition translated = TranslatedDefinition.of(file.json(), kind);
        List<Fault> faults = translated.faults().stream()
                .filter(fault -> fault.type() != Fault.Type.MISSING) // arguments and options can provide that
                .toList();
        if (!faults.isEmpty()) {
            throw refusal(faults.stream().map(file.as(translated)::finding).toList());
        }
        return translated;
    }

    /** The failure for a file with these errors. */
    public static DeployException refusal(List<Finding> errors) {
        String heading = "the definition has " + Format.count(errors.size(), "error") + ", and nothing was changed:";
        return DeployException.invalid(errors.stream()
                        .map(error -> "\n  " + error.placed())
                        .collect(Collectors.joining("", heading, "")))
                .with(errors);
    }

    private static Definition withoutRelease(Definition file, TranslatedDefinition translated) {
        if (!translated.release().isMissing()) {
            throw refusal(
                    file, "/release", "this command makes no release; use 'slipway deploy -f', or remove the field.");
        }
        return file.as(translated);
    }
}
