package io.slipway.access.users;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.marathonapi.PathId;
import java.util.Optional;

/**
 * The ids of the service accounts that belong to teams, such as {@code ci:shop:deploy}. No other account can have such
 * an id. They have neither password nor key, only API tokens. Pure.
 */
public final class CiAccounts {
    private CiAccounts() {}

    /** Returns the id of a team's account. */
    public static String uid(String team, String name) {
        return "ci:" + team + ":" + name;
    }

    /** Returns the team of an account; empty for all other users. */
    public static Optional<String> teamOf(String uid) {
        return uid.startsWith("ci:") ? Optional.of(uid.split(":", 3)[1]) : Optional.empty();
    }

    /** Owners get its tokens, so any further role would be theirs too. */
    static void checkGrant(String uid, Grant grant) {
        teamOf(uid)
                .filter(team -> grant.role() == Role.OWNER || !grant.path().isWithin(PathId.ROOT.child(team)))
                .ifPresent(team -> {
                    throw AuthError.invalid("'" + uid + "' is a CI account of the team " + team
                            + ", so it can only be developer or viewer within /" + team);
                });
    }
}
