package io.slipway.definitions.file;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.FieldPath;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.LostFields;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.Misspellings;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a file into what is sent, or refuses it as invalid. A short field is applied or refused, never ignored.
 * Of the other mistakes, it refuses without {@code strict} only those that would drop a value or a volume. The cluster
 * warns of the rest.
 */
public record SubmissionCheck(ClusterView cluster, Consumer<Finding> warnings, boolean strict) {
    /** Asks a cluster, and warns the submitter. */
    public static SubmissionCheck of(Submitter from, SlipwayClient client, boolean strict) {
        return new SubmissionCheck(new ClusterCheck(client), finding -> from.warn(finding.placed()), strict);
    }

    /** For something new. */
    public Definition adding(Definition file, Kind kind) {
        return withoutRelease(file, checked(file, kind, member -> Json.MISSING, false));
    }

    /** For a question about a file, such as whether it fits. */
    public Definition asking(Definition file) {
        return file.as(checked(file, Kind.of(file.json()), member -> Json.MISSING, false));
    }

    /** For {@code deploy}. It names all unknown fields with their lines. */
    public TranslatedDefinition releasing(Definition file) {
        TranslatedDefinition translated = checked(file, Kind.of(file.json()), running(), false);
        translated.faults().stream()
                .filter(fault -> fault.isUnknown() && !meansShortField(fault))
                .forEach(fault -> warnings.accept(file.finding(fault).warning()));
        return translated;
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
    public Definition updating(Definition file, Kind kind, String id) {
        boolean partial = kind == Kind.APP;
        if (partial) {
            refuseShortFields(file);
        }
        Definition sent = withoutRelease(
                file, checked(new Definition(file.json().with("id", id), file.places()), kind, running(), partial));
        return new Definition(sent.json().with("id", file.json().get("id")), sent.places(), sent.names());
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

    /** Asks the cluster once for each member. */
    private Function<Member, Json> running() {
        Map<Member, Json> known = new HashMap<>();
        return member -> known.computeIfAbsent(member, cluster::running);
    }

    private TranslatedDefinition checked(Definition file, Kind kind, Function<Member, Json> running, boolean partial) {
        TranslatedDefinition translated = TranslatedDefinition.of(file.json(), kind);
        Definition placed = file.as(translated);
        List<Fault> dropping = new ArrayList<>(Misspellings.dropping(translated, running, partial));
        LostFields.of(translated, running).stream()
                .filter(fault -> !partial
                        && dropping.stream().noneMatch(one -> one.path().equals(fault.path())))
                .forEach(dropping::add);
        List<Fault> faults = new ArrayList<>(dropping);
        if (strict || !translated.isTranslated()) {
            // Arguments and options can provide what is missing.
            translated.faults().stream()
                    .filter(fault -> fault.type() != Fault.Type.MISSING
                            && dropping.stream().noneMatch(one -> one.path().equals(fault.path())))
                    .forEach(faults::add);
        }
        if (strict) {
            faults.addAll(cluster.faults(translated));
        }
        if (!faults.isEmpty()) {
            List<Finding> errors = faults.stream().map(placed::finding).toList();
            throw DeployException.invalid(errors.stream()
                            .map(error -> "\n  " + error.placed())
                            .collect(Collectors.joining(
                                    "",
                                    "the definition has " + Format.count(errors.size(), "error")
                                            + ", and nothing was changed:",
                                    "")))
                    .with(errors);
        }
        if (!strict) {
            Stream.concat(
                            cluster.missingCertificates(translated).stream(),
                            translated.faults().stream().filter(SubmissionCheck::meansShortField))
                    .forEach(fault -> warnings.accept(placed.finding(fault).warning()));
        }
        return translated;
    }

    private static Definition withoutRelease(Definition file, TranslatedDefinition translated) {
        if (!translated.release().isMissing()) {
            throw refusal(
                    file, "/release", "this command makes no release; use 'slipway deploy -f', or remove the field.");
        }
        return file.as(translated);
    }

    /** The cluster does not know the short form, so its warning has no suggestion. */
    private static boolean meansShortField(Fault fault) {
        return fault.nearest()
                        .map(Kind.APP.shape().fields()::get)
                        .filter(field -> field.use() == Field.Use.SHORT)
                        .isPresent()
                && fault.path().steps().size() == 1;
    }
}
