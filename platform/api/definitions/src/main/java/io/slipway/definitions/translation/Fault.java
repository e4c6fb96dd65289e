package io.slipway.definitions.translation;

import io.slipway.definitions.Finding;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.text.EscapedText;
import java.util.Optional;

/**
 * A mistake in a definition.
 *
 * @param text what is wrong and what to do, without a full stop
 * @param nearest the name that was probably meant
 * @param isUnknown whether it is about a field that does not exist
 */
public record Fault(FieldPath path, Type type, String text, Optional<String> nearest, boolean isUnknown) {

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

    public Fault(FieldPath path, Type type, String text) {
        this(path, type, text, Optional.empty(), false);
    }

    static Fault of(FieldPath labels, Labels.Mistake mistake) {
        return new Fault(labels.below(mistake.label()), Type.INEFFECTIVE, mistake.text(), mistake.nearest(), false);
    }

    /** Its kind for programs. */
    public Finding.Code code() {
        return isUnknown
                ? Finding.Code.UNKNOWN_FIELD
                : switch (type) {
                    case INEFFECTIVE -> Finding.Code.INEFFECTIVE;
                    case MISTYPED -> Finding.Code.WRONG_TYPE;
                    case MISSING -> Finding.Code.MISSING_FIELD;
                    case UNTRANSLATABLE, CONTRADICTORY -> Finding.Code.SHORT_FORM;
                };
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
