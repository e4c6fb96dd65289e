package io.slipway.access.permissions;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A set of permissions. */
public enum Role {
    /** All permissions. */
    ADMIN(true),
    /** All permissions except for users, tokens of others, keys, the audit log and backups. */
    OPERATOR(true),
    /** Can change apps, groups and packages below a path, and read the state of the cluster. */
    DEVELOPER(false),
    /** Can read the state of the cluster, and the files of the tasks of apps below a path. */
    VIEWER(false),
    /** A developer of a team who also manages its members, CI accounts and receivers, and reads its audit lines. */
    OWNER(false);

    private final boolean wholeCluster;

    Role(boolean wholeCluster) {
        this.wholeCluster = wholeCluster;
    }

    /** Whether the role can only be granted for the whole cluster, not for a path. */
    public boolean isForWholeCluster() {
        return wholeCluster;
    }

    /** The name in APIs and records. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role with this name in APIs and records. */
    public static Optional<Role> of(String word) {
        return Arrays.stream(values()).filter(role -> role.word().equals(word)).findFirst();
    }
}
