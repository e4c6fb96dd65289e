package io.slipway.validation;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.ReleaseField;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.FieldPath;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds all mistakes in one definition: first by the catalogue, then by the rules of the masters. Used once. */
public final class DefinitionCheck {

    private final Definition file;
    private final TranslatedDefinition translated;
    private final List<Finding> findings = new ArrayList<>();

    public DefinitionCheck(Definition file) {

        this.file = file;
        this.translated = TranslatedDefinition.of(file.json(), Kind.of(file.json()));
    }

    /** @param cluster empty to ask none */
    public List<Finding> run(Optional<ClusterCheck> cluster) {
        translated.faults().forEach(this::add);
        Json usable = translated.json();
        for (Fault fault : translated.faults()) {
            // The masters look at no rule while a value has the wrong type.
            if (fault.type() == Fault.Type.MISTYPED && !fault.path().in(usable).isMissing()) {
                usable = fault.path().set(usable, Json.MISSING);
            }
        }
        for (Member member : translated.members()) {
            report(member.path().toString(), MasterRules.check(member.kind(), absolute(member, usable)));
        }
        if (findings.isEmpty() && translated.kind() == Kind.GROUP) {
            report(
                    "",
                    MasterRules.checkTogether(translated.members().stream()
                            .map(member -> absolute(member, translated.json()))
                            .toList()));
        }
        try {
            report(
                    "/release",
                    MasterRules.checkPolicy(
                            ReleaseField.of(translated.release()).policy()));
        } catch (DeployException e) {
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
                add(path, Finding.Code.REFUSED, violation.hint().isEmpty() ? violation.message() : violation.hint());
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
        add(translated.origin(fault.path().toString()), fault.code(), fault.text());
    }

    private void add(String path, Finding.Code code, String text) {
        findings.add(Finding.at(file.places().apply(path), code, path, (path.isEmpty() ? "" : path + ": ") + text));
    }
}
