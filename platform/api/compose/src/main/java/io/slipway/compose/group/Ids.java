package io.slipway.compose.group;

import java.util.Locale;

/** Converts the names of Compose into those that ids allow. */
public final class Ids {
    private Ids() {}

    /** The last part of an app's id, which cannot be one of the words that follow it in the paths of the API. */
    static String ofApp(String name) {
        return of(name).replaceFirst("^(tasks|versions|restart)$", "$1-service");
    }

    /** One part of a path, such as {@code my-db} for {@code My_DB}. Empty if the name has no letter or digit. */
    public static String of(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
