package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.definition.ClusterCheck;
import io.slipway.cli.definition.Fault;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.definition.LostFields;
import io.slipway.cli.definition.Member;
import io.slipway.cli.definition.Misspellings;
import io.slipway.cli.definition.StrayFields;
import io.slipway.cli.definition.TranslatedDefinition;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns a file into what a command sends, or refuses it with exit code 2. Without {@code strict} it refuses only a
 * mistake that would drop a value or a volume, and short fields that can be neither applied nor ignored as {@link
 * StrayFields}. The cluster warns of the rest.
 */
public record SubmissionCheck(Context context, SlipwayClient client, boolean strict) {
    /** For something new. */
    public Definition adding(Definition file, Kind kind) {
        return withoutRelease(file, checked(file, kind, member -> Json.MISSING, false));
    }

    /** For {@code deploy}. It names all unknown fields with their lines. */
    public TranslatedDefinition releasing(Definition file) {
        TranslatedDefinition translated = checked(file, Kind.of(file.json()), running(), false);
        translated.faults().stream()
                .filter(fault -> fault.isUnknown() && !meansShortField(fault))
                .forEach(fault -> context.terminal()
                        .note("slipway: warning: "
                                + file.places().apply(fault.path().toString()) + ": " + fault.inWords()));
        return translated;
    }

    /** For an update of what has this id. That of an app replaces only the fields that the file has. */
    public Definition updating(Definition file, Kind kind, String id) {
        boolean partial = kind == Kind.APP;
        TranslatedDefinition translated =
                checked(new Definition(file.json().with("id", id), file.places()), kind, running(), partial);
        if (partial && !translated.origins().isEmpty()) {
            // "image" would replace the container with its volumes, and "hosts" all labels.
            String path = translated.origins().values().iterator().next().toString();
            throw CommandException.usage(file.places().apply(path) + ": " + EscapedText.line(path)
                    + ": the short form is for whole definitions; use 'slipway deploy -f'.");
        }
        Definition sent = withoutRelease(file, translated);
        return new Definition(sent.json().with("id", file.json().get("id")), sent.places(), sent.names());
    }

    /** Asks the cluster once for each member. */
    private Function<Member, Json> running() {
        Map<Member, Json> known = new HashMap<>();
        return member -> known.computeIfAbsent(member, new ClusterCheck(client)::running);
    }

    private TranslatedDefinition checked(Definition file, Kind kind, Function<Member, Json> running, boolean partial) {
        TranslatedDefinition whole = TranslatedDefinition.of(file.json(), kind);
        StrayFields.Verdict verdict = StrayFields.of(whole, partial)
                .filter(fields -> !strict)
                .map(fields -> fields.judge(running))
                .orElse(new StrayFields.Verdict(whole, List.of(), List.of()));
        TranslatedDefinition translated = verdict.definition();
        Function<Fault, String> placed =
                fault -> file.places().apply(translated.origin(fault.path().toString())) + ": " + fault.inWords();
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
            faults.addAll(new ClusterCheck(client).faults(translated));
        }
        if (!faults.isEmpty()) {
            throw CommandException.usage(faults.stream()
                    .map(fault -> "\n  " + placed.apply(fault))
                    .collect(Collectors.joining(
                            "",
                            "the definition has " + Format.count(faults.size(), "error") + ", and nothing was changed:",
                            "")));
        }
        List<Fault> warnings = new ArrayList<>(verdict.warnings());
        if (!strict) {
            warnings.addAll(new ClusterCheck(client).missingCertificates(translated));
            translated.faults().stream()
                    .filter(SubmissionCheck::meansShortField)
                    .forEach(warnings::add);
        }
        warnings.forEach(fault -> context.terminal().note("slipway: warning: " + placed.apply(fault)));
        return translated;
    }

    private Definition withoutRelease(Definition file, TranslatedDefinition translated) {
        if (!translated.release().isMissing()) {
            String text = file.places().apply("/release") + ": /release is only used by 'slipway deploy'.";
            if (strict) {
                throw CommandException.usage(text);
            }
            context.terminal().note("slipway: warning: " + text);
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
