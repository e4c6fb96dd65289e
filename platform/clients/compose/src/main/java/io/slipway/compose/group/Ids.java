package io.slipway.compose.group;

import java.util.Locale;

/** Converts the names of Compose into those that ids allow. */
public final class Ids {
    private Ids() {}

    /** One part of a path, such as {@code my-db} for {@code My_DB}. Empty if the name has no letter or digit. */
    public static String of(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
