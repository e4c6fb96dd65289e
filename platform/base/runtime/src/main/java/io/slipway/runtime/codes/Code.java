package io.slipway.runtime.codes;

import java.util.Locale;

/** A constant that programs decide by, because the wording of messages changes. Released ones keep their names. */
public interface Code {
    /** That of the enum constant. */
    String name();

    /** As APIs write it, such as {@code not-found}. */
    default String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
