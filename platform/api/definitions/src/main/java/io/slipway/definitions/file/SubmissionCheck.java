package io.slipway.definitions.file;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.LostFields;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.Misspellings;
import io.slipway.definitions.translation.StrayFields;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns a file into what is sent, or refuses it as invalid. Without {@code strict} it refuses only a
 * mistake that would drop a value or a volume, and short fields that can be neither applied nor ignored as {@link
 * StrayFields}. The cluster warns of the rest.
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

    /** For {@code deploy}. It names all unknown fields with their lines. */
    public TranslatedDefinition releasing(Definition file) {
        TranslatedDefinition translated = checked(file, Kind.of(file.json()), running(), false);
        translated.faults().stream()
                .filter(fault -> fault.isUnknown() && !meansShortField(fault))
                .forEach(fault -> warnings.accept(file.finding(fault).warning()));
        return translated;
    }

    /** The field {@code release}, after {@link #releasing}. A wrong one is ignored where it may be stray. */
    public ReleaseField policy(Definition file, TranslatedDefinition translated) {
        try {
            return ReleaseField.of(translated.release());
        } catch (DeployException e) {
            boolean refused = strict || StrayFields.of(translated, false).isEmpty();
            Finding wrong = Finding.at(
                    file.places().apply("/release"),
                    Finding.Code.SHORT_FORM,
                    "/release",
                    "/release: " + e.getMessage() + (refused ? "" : " The field is ignored."));
            if (refused) {
                throw DeployException.invalid(wrong.placed()).with(List.of(wrong));
            }
            warnings.accept(wrong.warning());
            return ReleaseField.of(Json.MISSING);
        }
    }

    /** For an update of what has this id. That of an app replaces only the fields that the file has. */
    public Definition updating(Definition file, Kind kind, String id) {
        boolean partial = kind == Kind.APP;
        TranslatedDefinition translated =
                checked(new Definition(file.json().with("id", id), file.places()), kind, running(), partial);
        if (partial && !translated.origins().isEmpty()) {
            // "image" would replace the container with its volumes, and "hosts" all labels.
            String path = translated.origins().values().iterator().next().toString();
            throw DeployException.invalid(file.places().apply(path) + ": " + EscapedText.line(path)
                    + ": the short form is for whole definitions; use 'slipway deploy -f'.");
        }
        Definition sent = withoutRelease(file, translated);
        return new Definition(sent.json().with("id", file.json().get("id")), sent.places(), sent.names());
    }

    /** Asks the cluster once for each member. */
    private Function<Member, Json> running() {
        Map<Member, Json> known = new HashMap<>();
        return member -> known.computeIfAbsent(member, cluster::running);
    }

    private TranslatedDefinition checked(Definition file, Kind kind, Function<Member, Json> running, boolean partial) {
        TranslatedDefinition whole = TranslatedDefinition.of(file.json(), kind);
        StrayFields.Verdict verdict = StrayFields.of(whole, partial)
                .filter(fields -> !strict)
                .map(fields -> fields.judge(running))
                .orElse(new StrayFields.Verdict(whole, List.of(), List.of()));
        TranslatedDefinition translated = verdict.definition();
        Definition placed = file.as(translated);
        List<Fault> dropping = new ArrayList<>(Misspellings.dropping(translated, running, partial));
        LostFields.of(translated, running).stream()
                .filter(fault -> !partial
                        && dropping.stream().noneMatch(one -> one.path().equals(fault.path())))
                .forEach(dropping::add);
        List<Fault> faults = new ArrayList<>(dropping);
        faults.addAll(verdict.errors());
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
        List<Fault> doubts = new ArrayList<>(verdict.warnings());
        if (!strict) {
            doubts.addAll(cluster.missingCertificates(translated));
            translated.faults().stream()
                    .filter(SubmissionCheck::meansShortField)
                    .forEach(doubts::add);
        }
        doubts.forEach(fault -> warnings.accept(placed.finding(fault).warning()));
        return translated;
    }

    private Definition withoutRelease(Definition file, TranslatedDefinition translated) {
        if (!translated.release().isMissing()) {
            Finding unused = Finding.at(
                    file.places().apply("/release"),
                    Finding.Code.INEFFECTIVE,
                    "/release",
                    "/release is only used by 'slipway deploy'.");
            if (strict) {
                throw DeployException.invalid(unused.placed()).with(List.of(unused));
            }
            warnings.accept(unused.warning());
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
