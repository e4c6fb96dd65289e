package io.slipway.compose.group;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the variables of a Compose project that look like passwords. They become part of its definitions. Pure.
 */
public final class PlainPasswords {
    private static final Pattern NAME =
            Pattern.compile("(?i).*(PASSWORD|PASSWD|SECRET|TOKEN|(^|_)(PASS|PWD)|(API|SECRET|PRIVATE|ACCESS)_?KEY)");
    private static final Pattern URL_WITH_LOGIN = Pattern.compile("://[^/@:\\s]*:[^/@\\s]+@");
    private static final Pattern SWITCH = Pattern.compile("(?i)|true|false|yes|no|0|1");

    private PlainPasswords() {}

    /** The warning for a translated group. It has names, never values. */
    public static Optional<String> in(Json group) {
        List<String> found = Stream.of("apps", "releaseJobs")
                .flatMap(field -> group.get(field).items().stream())
                .flatMap(app -> app.get("env").fields().entrySet().stream()
                        .filter(one -> isPassword(one.getKey(), one.getValue().text("")))
                        .map(one -> one.getKey() + " of " + app.get("id").text("")))
                .toList();
        return Optional.of("all who may see the apps can read " + String.join(", ", found)
                        + "; give passwords to services as 'secrets', which many images read with NAME_FILE.")
                .filter(any -> !found.isEmpty());
    }

    /** Whether a variable is meant for a password, by its name and its default. */
    public static boolean isForPassword(String name, String usual) {
        return NAME.matcher(name).matches()
                && (usual.isEmpty() || !SWITCH.matcher(usual).matches());
    }

    private static boolean isPassword(String name, String value) {
        return URL_WITH_LOGIN.matcher(value).find()
                || (NAME.matcher(name).matches() && !SWITCH.matcher(value).matches());
    }
}
