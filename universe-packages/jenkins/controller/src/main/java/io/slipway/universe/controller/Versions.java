package io.slipway.universe.controller;

import java.util.List;
import java.util.Locale;

/** Compares versions of Jenkins and its plugins like Jenkins: number by number, and 1.2-beta-1 is older than 1.2. */
final class Versions {
    private static final List<String> BEFORE_RELEASE = List.of("alpha", "beta", "milestone", "rc", "snapshot");

    private Versions() {}

    static boolean isOlder(String version, String other) {
        String[] left = version.split("[.-]");
        String[] right = other.split("[.-]");
        for (int i = 0; i < Math.max(left.length, right.length); i++) {
            int compared = compare(i < left.length ? left[i] : "", i < right.length ? right[i] : "");
            if (compared != 0) {
                return compared < 0;
            }
        }
        return false;
    }

    private static int compare(String one, String other) {
        int ranks = Integer.compare(rank(one), rank(other));
        if (ranks != 0) {
            return ranks;
        }
        return isNumber(one) && isNumber(other)
                ? Long.compare(Long.parseLong(one), Long.parseLong(other))
                : one.compareTo(other);
    }

    /** The order is: words for pre-releases, nothing and 0, other words, numbers. */
    private static int rank(String part) {
        int before = BEFORE_RELEASE.indexOf(part.toLowerCase(Locale.ROOT));
        if (before >= 0) {
            return before - BEFORE_RELEASE.size();
        }
        if (part.isEmpty() || (isNumber(part) && Long.parseLong(part) == 0)) {
            return 0;
        }
        return isNumber(part) ? 2 : 1;
    }

    private static boolean isNumber(String part) {
        return part.matches("[0-9]{1,18}");
    }
}
