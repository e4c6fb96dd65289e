package io.slipway.cli.validate;

import io.slipway.cli.app.Definition;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.Finding;
import io.slipway.cli.definition.ClusterCheck;
import io.slipway.cli.definition.DefinitionRules;
import io.slipway.cli.definition.Fault;
import io.slipway.cli.definition.FieldPath;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.definition.Member;
import io.slipway.cli.definition.TranslatedDefinition;
import io.slipway.cli.deploy.ReleaseField;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Finds all mistakes in one definition: first by the catalogue, then by the rules of the masters. Used once. */
final class DefinitionCheck {
    private final String name;
    private final Definition file;
    private final TranslatedDefinition translated;
    private final DefinitionRules rules =
            ServiceLoader.load(DefinitionRules.class).findFirst().orElseThrow();
    private final List<Finding> findings = new ArrayList<>();

    DefinitionCheck(String name, Definition file) {
        this.name = name;
        this.file = file;
        this.translated = TranslatedDefinition.of(file.json(), Kind.of(file.json()));
    }

    List<Finding> run(Optional<ClusterCheck> cluster) {
        translated.faults().forEach(this::add);
        Json usable = translated.json();
        for (Fault fault : translated.faults()) {
            // The masters look at no rule while a value has the wrong type.
            if (fault.type() == Fault.Type.MISTYPED && !fault.path().in(usable).isMissing()) {
                usable = fault.path().set(usable, Json.MISSING);
            }
        }
        for (Member member : translated.members()) {
            report(member.path().toString(), rules.check(member.kind(), absolute(member, usable)));
        }
        if (findings.isEmpty() && translated.kind() == Kind.GROUP) {
            report(
                    "",
                    rules.checkTogether(translated.members().stream()
                            .map(member -> absolute(member, translated.json()))
                            .toList()));
        }
        try {
            report(
                    "/release",
                    rules.checkPolicy(ReleaseField.of(translated.release()).policy()));
        } catch (CommandException e) {
            report("/release", List.of(new Violation("/", String.valueOf(e.getMessage()))));
        }
        cluster.ifPresent(known -> known.faults(translated).forEach(this::add));
        return findings;
    }

    private static Json absolute(Member member, Json document) {
        Json json = member.path().in(document).with("id", member.id());
        return member.path().equals(FieldPath.ROOT)
                ? json
                : json.with(
                        "dependencies",
                        Json.texts(json.get("dependencies").texts().stream()
                                .map(other -> Member.resolved(member.id() + "/..", other))
                                .toList()));
    }

    private void report(String base, List<Violation> violations) {
        for (Violation violation : violations) {
            String path = translated.origin(base + (violation.path().equals("/") ? "" : violation.path()));
            if (translated.faults().stream().noneMatch(fault -> explains(fault, path))) {
                add(path, violation.hint().isEmpty() ? violation.message() : violation.hint());
            }
        }
    }

    /** Whether a broken rule may only follow from a mistake that is reported already. */
    private static boolean explains(Fault fault, String path) {
        String own = fault.path().toString();
        return TranslatedDefinition.isWithin(path, own)
                || (fault.type() != Fault.Type.INEFFECTIVE && TranslatedDefinition.isWithin(own, path));
    }

    private void add(Fault fault) {
        add(translated.origin(fault.path().toString()), fault.text());
    }

    private void add(String path, String text) {
        findings.add(Finding.parse(
                name, true, file.places().apply(path) + ": " + (path.isEmpty() ? "" : path + ": ") + text));
    }
}
