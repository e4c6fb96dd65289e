package io.slipway.runtime.codes;

import java.util.List;

/**
 * A probable mistake in a request. A harmful one is only a warning for the clients of Marathon's routes; all others get
 * it as an error.
 *
 * @param app the app or pod that it is about; may be empty
 * @param subject the field, dependency or host, if its code has one; otherwise empty
 * @param harmfulField the path of its cause in that app, or else in the request; empty if it is harmless
 */
public record Warning(WarningCode code, String message, String app, String subject, String harmfulField) {
    /** A harmless one. */
    public Warning(WarningCode code, String message, String app, String subject) {
        this(code, message, app, subject, "");
    }

    /** Gives each sentence this code. They are harmless. */
    public static List<Warning> all(WarningCode code, List<String> messages) {
        return messages.stream().map(text -> new Warning(code, text, "", "")).toList();
    }

    /** About a field of an app that would not do what it seems to say. */
    public static Warning ineffective(Object app, String field, String message) {
        return new Warning(WarningCode.OTHER, message, app.toString(), "", field);
    }

    /** About a virtual IP, a service port or a service name that another app has. */
    public static Warning taken(Object app, String field, String message) {
        return new Warning(WarningCode.NAME_TAKEN, message, app.toString(), "", field);
    }

    /** About a secret that does not exist. */
    public static Warning secretMissing(Object app, String path) {
        return new Warning(
                WarningCode.SECRET_MISSING,
                "there is no secret " + path + ", so " + app + " could not start; 'slipway secret list' shows yours,"
                        + " and 'slipway secret create' adds one",
                app.toString(),
                path);
    }

    /** The same, as the reason why the change would not do what it says. */
    public Warning harmfulAt(String field) {
        return new Warning(code, message, app, subject, field);
    }

    public boolean isHarmful() {
        return !harmfulField.isEmpty();
    }

    /** The sentences alone. */
    public static List<String> messages(List<Warning> warnings) {
        return warnings.stream().map(Warning::message).toList();
    }
}
