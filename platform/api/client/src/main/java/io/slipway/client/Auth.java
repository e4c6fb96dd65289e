package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.http.paths.Tree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests and responses of {@link Accounts}. */
public final class Auth {
    private Auth() {}

    /**
     * A login with a password, or with a token that a service account has signed.
     *
     * @param exp when the new token is to expire, in seconds since 1970
     */
    public record Credentials(
            Optional<String> uid,
            Optional<String> password,
            Optional<String> token,
            @Tree("whole") Optional<Json> exp) implements JsonRecord {}

    /** The code that a browser has got by single sign-on, and the secret of the command that has sent it there. */
    public record SsoCode(Optional<String> code, Optional<String> verifier) implements JsonRecord {}

    /**
     * A token after a login.
     *
     * @param uid only set by single sign-on
     */
    public record Session(@OmitEmpty String uid, String token) implements JsonRecord {}

    /**
     * A role of a user.
     *
     * @param path the root if it is missing
     */
    public record Grant(Optional<String> role, Optional<String> path) implements JsonRecord {
        /** Returns the role for a path. */
        public static Grant of(String role, String path) {
            return new Grant(Optional.of(role), Optional.of(path));
        }
    }

    /** What the identity provider has said about a user. */
    public record Origin(
            @JsonProperty("confirmed_until") Optional<Instant> confirmedUntil,
            Optional<List<String>> groups,
            @JsonProperty("group_grants") Optional<List<Grant>> groupGrants,
            @JsonProperty("is_remote") Optional<Boolean> remote) {
        /** That of a caller who is no stored user. */
        public static final Origin NONE =
                new Origin(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns whether the user logs in by single sign-on. */
        public boolean isRemote() {
            return remote.orElse(false);
        }
    }

    /** The caller, with the expiry of its token. */
    public record Account(
            String uid,
            @JsonProperty("is_service") boolean service,
            @JsonProperty("api_token") boolean apiToken,
            Instant expires,
            @JsonUnwrapped Origin origin,
            Optional<List<Grant>> grants)
            implements JsonRecord {
        /** Returns its own roles, and those of its groups. */
        public List<Grant> allGrants() {
            return Stream.of(grants, origin.groupGrants)
                    .flatMap(Optional::stream)
                    .flatMap(List::stream)
                    .toList();
        }
    }

    /** A user or a service account. */
    public record User(
            String uid,
            String url,
            String description,
            @JsonProperty("is_service") boolean service,
            @JsonProperty("provider_type") String providerType,
            @JsonProperty("provider_id") String providerId,
            @JsonProperty("public_key") @OmitEmpty String publicKey,
            List<Grant> grants,
            @OmitEmpty String version,
            @JsonUnwrapped Origin origin)
            implements JsonRecord {}

    /** All users. */
    public record Users(List<User> array) {}

    /**
     * A new user, or the change of one.
     *
     * @param grants only for a new user, who is not created if one is refused
     */
    @OmitEmpty
    public record UserChange(
            Optional<String> description,
            Optional<String> password,
            @JsonProperty("public_key") Optional<String> publicKey,
            List<Grant> grants)
            implements JsonRecord {}

    /** The change of the caller's own password. */
    public record PasswordChange(
            Optional<String> old, @JsonProperty("new") Optional<String> next) implements JsonRecord {}

    /** The request for an API token. */
    public record NewToken(Optional<String> name, Optional<String> expires, Optional<String> uid)
            implements JsonRecord {}

    /**
     * An API token.
     *
     * @param token its text, which only the response to its creation has
     */
    public record Token(
            String id,
            String uid,
            String name,
            Instant created,
            Instant expires,
            Optional<Instant> used,
            @OmitEmpty String token)
            implements JsonRecord {}

    /** API tokens. */
    public record Tokens(List<Token> array) {}

    /** The ID tokens with which an account can log in. */
    public record Trust(
            String account,
            String issuer,
            Map<String, String> claims,
            Optional<String> audience,
            Optional<String> ca,
            Optional<String> preview,
            Optional<Long> seconds)
            implements JsonRecord {}

    /** All trusts by their names. */
    public record Trusts(Map<String, Trust> trusts) {}

    /** A login with the ID token of a trusted issuer. */
    public record Exchange(Optional<String> token, Optional<String> trust, Optional<String> preview)
            implements JsonRecord {}

    /** The token for an {@link Exchange}. */
    public record Exchanged(String token, String uid, String trust, Optional<String> preview, Instant expires)
            implements JsonRecord {}

    /** The change of the issuer of the ID tokens of tasks, or of their key. */
    public record IssuerChange(Optional<String> issuer, boolean rotate) implements JsonRecord {}

    /** The discovery document of OpenID Connect for the ID tokens of tasks. */
    public record Discovery(
            String issuer,
            @JsonProperty("jwks_uri") String keys,
            @JsonProperty("response_types_supported") List<String> responses,
            @JsonProperty("subject_types_supported") List<String> subjects,

            @JsonProperty("id_token_signing_alg_values_supported")
            List<String> algorithms)
            implements JsonRecord {}

    /** The role that the users in a group of the identity provider get. */
    public record GroupRole(String group, String role, Optional<String> path) {}

    /** The settings of single sign-on, without the client secret. */
    public record Sso(
            String issuer,
            String clientId,
            boolean hasClientSecret,
            boolean hasCa,
            List<String> addresses,
            List<String> redirectUris,
            List<String> scopes,
            String nameClaim,
            String groupsClaim,
            @OmitEmpty Map<String, String> parameters,
            List<GroupRole> roles,
            long recheckSeconds,
            long validSeconds,
            String problem)
            implements JsonRecord {}

    /** A change of those settings. What it leaves out stays as it is. */
    @OmitEmpty
    public record SsoChange(
            Optional<String> issuer,
            Optional<String> clientId,
            Optional<String> clientSecret,
            Optional<String> ca,
            List<String> addresses,
            List<String> scopes,
            Optional<String> nameClaim,
            Optional<String> groupsClaim,
            Map<String, String> parameters,
            List<GroupRole> addRoles,
            List<GroupRole> removeRoles,
            Optional<Long> recheckSeconds,
            Optional<Long> validSeconds)
            implements JsonRecord {}
}
