package io.slipway.marathonapi;

import java.util.regex.Pattern;

/**
 * How a definition refers to a volume that has a name in a group.
 *
 * @param name as it is written: a name in the group of the definition, or the path of a group and a name
 * @param size in MiB
 * @param shared whether the task may write while others do
 */
public record NamedVolume(String name, long size, boolean shared) {
    /** What {@link #isValid} expects, for messages. */
    public static final String RULE =
            "expected a name of up to 100 letters, digits and _.-, such as uploads or /shop/uploads";

    private static final Pattern NAME = Pattern.compile("((/[a-z0-9][a-z0-9.-]*+)*/)?[A-Za-z0-9][\\w.-]{0,99}");
    private static final int LENGTH_MAX = 400;

    /** Whether it is a name, with or without the path of a group. */
    public static boolean isValid(String name) {
        return name.length() <= LENGTH_MAX && NAME.matcher(name).matches();
    }

    /** The full name, such as {@code /shop/uploads}, of what an app, pod or job in this group calls {@code name}. */
    public static String fullName(PathId group, String name) {
        return name.startsWith("/") ? name : (group.isRoot() ? "" : group.toString()) + "/" + name;
    }

    /** The group in a full name. */
    public static PathId groupOf(String fullName) {
        return PathId.absolute(fullName.substring(0, Math.max(1, fullName.lastIndexOf('/'))));
    }

    /** A full name without its group. */
    public static String shortName(String fullName) {
        return fullName.substring(fullName.lastIndexOf('/') + 1);
    }
}
