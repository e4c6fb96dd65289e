package io.slipway.runtime.config;

import java.util.Optional;
import java.util.regex.Pattern;

/** Detects text that is probably not meant to be part of a value: quotes around it, or a comment after it. */
public final class StrayText {
    private static final Pattern QUOTED = Pattern.compile("([\"'`]).*\\1", Pattern.DOTALL);
    private static final Pattern COMMENTED = Pattern.compile("\\s#");

    private StrayText() {}

    /** Describes the problem and what to do; empty if there is none. */
    public static Optional<String> in(String text) {
        if (QUOTED.matcher(text).matches()) {
            return Optional.of("quotes are part of the value: remove them");
        }
        return COMMENTED.matcher(text).find()
                ? Optional.of("the text after # is part of the value: put comments on lines of their own")
                : Optional.empty();
    }
}
