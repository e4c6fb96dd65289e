package io.slipway.cli.definition;

import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.text.EscapedText;
import java.util.Optional;

/**
 * A mistake in a definition.
 *
 * @param text what is wrong and what to do, without a full stop
 * @param nearest the name that was probably meant
 */
public record Fault(FieldPath path, Type type, String text, Optional<String> nearest) {
    static final String UNKNOWN = "unknown field";

    /** What follows from a mistake. */
    public enum Type {
        /** The cluster accepts the definition, but does not do what this part seems to say. */
        INEFFECTIVE,
        /** The cluster refuses the value. */
        MISTYPED,
        /** A whole definition needs the field. */
        MISSING,
        /** The short form cannot be translated, so nothing can be sent. */
        UNTRANSLATABLE,
        /** A short field and the long form have different values, so nothing can be sent. */
        CONTRADICTORY
    }

    Fault(FieldPath path, Type type, String text) {
        this(path, type, text, Optional.empty());
    }

    static Fault of(FieldPath labels, Labels.Mistake mistake) {
        return new Fault(labels.below(mistake.label()), Type.INEFFECTIVE, mistake.text(), mistake.nearest());
    }

    /** Whether it is about a field that does not exist. */
    public boolean isUnknown() {
        return text.startsWith(UNKNOWN);
    }

    /** Whether nothing can be sent because of it. */
    public boolean preventsTranslation() {
        return type == Type.UNTRANSLATABLE || type == Type.CONTRADICTORY;
    }

    /** With its path. */
    public String inWords() {
        return EscapedText.line(path + ": " + text);
    }
}
