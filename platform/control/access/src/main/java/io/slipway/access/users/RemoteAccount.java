package io.slipway.access.users;

import java.time.Instant;
import java.util.List;

/**
 * What the provider has said about a user.
 *
 * @param subject the provider's id of the user, which unlike a name is never given to somebody else
 * @param confirmed when it last named the groups; the epoch once it has refused to
 * @param refreshToken to ask again; empty if there is none
 */
public record RemoteAccount(
        String subject, List<String> groups, Instant loggedIn, Instant confirmed, String refreshToken) {
    /** The start of the ids of such users. Those of local users have no colon. */
    public static final String PREFIX = "sso:";

    public RemoteAccount {
        groups = groups.stream().distinct().sorted().toList();
    }

    /** After the provider has named the groups again. */
    public RemoteAccount confirmed(List<String> present, Instant now) {
        return new RemoteAccount(subject, present, loggedIn, now, refreshToken);
    }

    /** After the provider has replaced the refresh token. */
    public RemoteAccount withRefreshToken(String next) {
        return new RemoteAccount(subject, groups, loggedIn, confirmed, next);
    }

    /** After the provider has ended the login. */
    public RemoteAccount ended() {
        return new RemoteAccount(subject, List.of(), loggedIn, Instant.EPOCH, "");
    }

    @Override
    public String toString() {
        return "subject " + subject + " in " + groups;
    }
}
