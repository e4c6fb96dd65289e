package io.slipway.runtime.codes;

import java.util.List;

/**
 * A warning about a request that is accepted.
 *
 * @param app the app or pod that it is about; may be empty
 * @param subject the field, dependency or host, if its code has one; otherwise empty
 */
public record Warning(WarningCode code, String message, String app, String subject) {
    /** Gives each sentence this code. */
    public static List<Warning> all(WarningCode code, List<String> messages) {
        return messages.stream().map(text -> new Warning(code, text, "", "")).toList();
    }

    /** The sentences alone. */
    public static List<String> messages(List<Warning> warnings) {
        return warnings.stream().map(Warning::message).toList();
    }
}
