package io.slipway.access.teams;

import io.slipway.runtime.text.DnsLabels;

/**
 * The user that runs the tasks of a top-level path on all nodes. Neither its name nor its number is ever used again.
 *
 * @param uid also the number of its group
 */
public record UnixUser(String name, int uid) {
    /** The first number: above those of local accounts and of systemd's dynamic users. */
    public static final int FIRST_UID = 70_000;

    /** The last number: below the subordinate ids that {@code useradd} hands out. */
    public static final int LAST_UID = 99_999;

    /** With prefix and suffix, this fits into the 32 characters of a user name. */
    private static final int STEM_MAX = 21;

    /** The name that a short top-level name gets for its first user. */
    public static String firstName(String topLevel) {
        return of(topLevel, FIRST_UID, false).name();
    }

    /** @param again whether this top-level name has had a user before */
    static UnixUser of(String topLevel, int uid, boolean again) {
        String stem = DnsLabels.label(topLevel, STEM_MAX);
        return new UnixUser("team-" + stem + (again || !stem.equals(topLevel) ? "_" + uid : ""), uid);
    }
}
