package io.slipway.access.users;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.http.Precondition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A user or service account.
 *
 * @param description may be empty
 * @param passwordHash a bcrypt hash; empty for service accounts
 * @param publicKey the key of a service account (PEM); empty for people
 * @param stamp a new one revokes all tokens from logins. It is random, so that old tokens are not valid for a later
 *     account with the same name
 * @param grants the roles, sorted
 * @param remote present if the user logs in at the provider, and then has neither password nor key
 */
public record User(
        String uid,
        String description,
        @JsonProperty("password") String passwordHash,
        @JsonProperty("public") String publicKey,
        String stamp,
        Instant created,
        List<Grant> grants,
        Optional<RemoteAccount> remote) {
    private static final Pattern UID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,95}");
    private static final int DESCRIPTION_MAX = 500;

    public User {
        grants = grants.stream().distinct().sorted().toList();
    }

    /** A local user. */
    public User(
            String uid,
            String description,
            String passwordHash,
            String publicKey,
            String stamp,
            Instant created,
            List<Grant> grants) {
        this(uid, description, passwordHash, publicKey, stamp, created, grants, Optional.empty());
    }

    /** @throws AuthError if {@code uid} or {@code description} is not valid */
    public static void check(String uid, String description) {
        if (!UID.matcher(uid).matches()) {
            throw AuthError.invalid(
                    "uid '" + uid + "': expected 1 to 96 letters, digits and . _ @ + -, the first a letter or a digit");
        }
        if (description.length() > DESCRIPTION_MAX) {
            throw AuthError.invalid("description: expected at most " + DESCRIPTION_MAX + " characters");
        }
    }

    /** Whether this is a service account. */
    public boolean isService() {
        return !publicKey.isEmpty() || CiAccounts.teamOf(uid).isPresent();
    }

    /** Whether it has a password or a key. */
    public boolean canLogIn() {
        return !passwordHash.isEmpty() || !publicKey.isEmpty();
    }

    /** Changes with its description, roles, password or key. The stamp stands for the last two, which are secret. */
    public String version() {
        return Precondition.versionOf(List.of(description, stamp, grants).toString());
    }

    /** The caller that this account is when it logs in. */
    public Identity identity() {
        return new Identity(uid, isService() ? Identity.Kind.SERVICE : Identity.Kind.USER, grants);
    }

    /** A copy with other roles. */
    public User withGrants(List<Grant> others) {
        return new User(uid, description, passwordHash, publicKey, stamp, created, others, remote);
    }

    User withStamp(String other) {
        return new User(uid, description, passwordHash, publicKey, other, created, grants, remote);
    }

    User withoutCredentials() {
        return new User(uid, description, "", "", stamp, created, grants, remote);
    }

    User withRemote(RemoteAccount other) {
        return new User(uid, description, passwordHash, publicKey, stamp, created, grants, Optional.of(other));
    }

    @Override
    public String toString() {
        return "user " + uid + " " + grants;
    }
}
