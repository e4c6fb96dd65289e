package io.slipway.access.users;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of users, tokens and keys, and the rules for their changes. Pure: hashes, keys and random strings are
 * passed in.
 *
 * <p>Tokens from logins contain the user's stamp at that time. A new password and {@link #revokeAll} change the stamp,
 * which revokes these tokens. API tokens are valid as long as they are stored. The last admin cannot be removed.
 */
public final class AuthCore implements Core<AuthRecord> {
    private static final JsonCodec JSON = new JsonCodec(
            JsonForms.text(PathId.class, PathId::parse),
            JsonForms.as(
                    Role.class,
                    String.class,
                    Role::word,
                    word -> Role.of(word)
                            .orElseThrow(() -> new IllegalArgumentException("unknown role '" + word + "'"))));
    private static final StoredCodec CODEC = new StoredCodec(JSON, "the users", "version")
            .with("cluster", AuthRecord.ClusterNamed.class)
            .with("user", AuthRecord.UserSet.class)
            .with("user-removed", AuthRecord.UserRemoved.class)
            .with("token", AuthRecord.TokenIssued.class)
            .with("token-revoked", AuthRecord.TokenRevoked.class)
            .with("tokens-revoked", AuthRecord.TokensRevoked.class)
            .with("key", AuthRecord.KeyAdded.class)
            .with("provider", AuthRecord.ProviderSet.class)
            .with("provider-removed", AuthRecord.ProviderRemoved.class)
            .with("trust", AuthRecord.TrustSet.class)
            .with("trust-removed", AuthRecord.TrustRemoved.class)
            .with("identity", AuthRecord.IdentitySet.class)
            .with("", Snapshot.class);

    private record Snapshot(List<ObjectNode> records) {}

    /** The maximum number of users and service accounts. */
    public static final int USERS_MAX = 10_000;

    /** The maximum number of API tokens per account. */
    public static final int TOKENS_MAX = 100;

    private volatile Accounts accounts = new Accounts();

    /** The current state, for any thread. */
    public Accounts accounts() {
        return accounts;
    }

    /**
     * A change of a user. Empty fields keep their value.
     *
     * @param stamp the new stamp, used if the password or key changes
     */
    public record Change(
            Optional<String> description, Optional<String> passwordHash, Optional<String> publicKey, String stamp) {}

    /** Sets the cluster id, unless there is one. Returns the current one. */
    public Decision<AuthRecord, Void, String> name(String id) {
        return accounts.cluster().isEmpty()
                ? done(id, new AuthRecord.ClusterNamed(id))
                : Decision.reply(accounts.cluster());
    }

    /** @throws AuthError if the user exists, or there are too many users */
    public Decision<AuthRecord, Void, User> create(User user) {
        User.check(user.uid(), user.description());
        if (accounts.user(user.uid()).isPresent()) {
            throw new AuthError(
                    409,
                    AuthError.Code.ERR_USER_EXISTS,
                    "user '" + user.uid() + "' exists already; choose another name, or change that user");
        }
        return add(user);
    }

    /** Creates a team's CI account, or gives the one that exists these roles instead of its own. */
    Decision<AuthRecord, Void, User> putCiAccount(User wanted) {
        wanted.grants().forEach(grant -> CiAccounts.checkGrant(wanted.uid(), grant));
        return accounts.user(wanted.uid())
                .map(old -> old.withGrants(wanted.grants()))
                .map(changed -> done(changed, new AuthRecord.UserSet(changed)))
                .orElseGet(() -> add(wanted));
    }

    /** @throws AuthError if a user of that name has a password or a key */
    Decision<AuthRecord, Void, User> replace(User user) {
        if (accounts.user(user.uid())
                .filter(old -> !old.canLogIn() && old.remote().isEmpty())
                .isEmpty()) {
            return create(user);
        }
        return new Decision<>(
                List.of(new AuthRecord.UserRemoved(user.uid()), new AuthRecord.UserSet(user)), List.of(), user);
    }

    private Decision<AuthRecord, Void, User> add(User user) {
        if (accounts.users().size() >= USERS_MAX) {
            throw AuthError.invalid("there are " + USERS_MAX + " users already, which is the limit");
        }
        return done(user, new AuthRecord.UserSet(user));
    }

    /**
     * Creates the first admin; returns false if there are users already. The admin of a plain {@code slipway up} has no
     * password, and so does not count against one who can log in.
     */
    public Decision<AuthRecord, Void, Boolean> createFirst(User admin) {
        User.check(admin.uid(), admin.description());
        List<User> admins = accounts.localAdmins().toList();
        boolean lockedOut = !admins.isEmpty() && admins.stream().noneMatch(User::canLogIn);
        boolean first = accounts.users().isEmpty() || (lockedOut && admin.canLogIn());
        return first ? done(true, new AuthRecord.UserSet(admin)) : Decision.reply(false);
    }

    /** @throws AuthError if the user does not exist, or for a key of a person or a password of a service account */
    public Decision<AuthRecord, Void, User> change(String uid, Change change) {
        User user = existing(uid);
        if (CiAccounts.teamOf(uid).isPresent()) {
            throw AuthError.invalid("'" + uid + "' is a CI account of a team: it only has API tokens");
        }
        if (user.remote().isPresent()) {
            throw AuthError.invalid("'" + uid + "' logs in by single sign-on; change the account at the provider");
        }
        if (user.canLogIn() && (user.isService() ? change.passwordHash.isPresent() : change.publicKey.isPresent())) {
            throw AuthError.invalid(
                    user.isService()
                            ? "'" + uid + "' is a service account: it has a key instead of a password"
                            : "'" + uid + "' is a person's account: it has a password instead of a key");
        }
        boolean secret = change.passwordHash.isPresent() || change.publicKey.isPresent();
        User changed = new User(
                uid,
                change.description.orElse(user.description()),
                change.passwordHash.orElse(user.passwordHash()),
                change.publicKey.orElse(user.publicKey()),
                secret ? change.stamp : user.stamp(),
                user.created(),
                user.grants());
        User.check(uid, changed.description());
        return changed.equals(user) ? Decision.reply(user) : done(changed, new AuthRecord.UserSet(changed));
    }

    /** @throws AuthError if the user does not exist, or is the last admin */
    public Decision<AuthRecord, Void, User> remove(String uid) {
        User user = existing(uid);
        requireOtherAdmin(user, List.of());
        return done(user, new AuthRecord.UserRemoved(uid));
    }

    /** @throws AuthError if the user does not exist */
    public Decision<AuthRecord, Void, User> grant(String uid, Grant grant) {
        User user = existing(uid);
        CiAccounts.checkGrant(uid, grant);
        if (user.grants().contains(grant)) {
            return Decision.reply(user);
        }
        User changed = user.withGrants(
                Stream.concat(user.grants().stream(), Stream.of(grant)).toList());
        return done(changed, new AuthRecord.UserSet(changed));
    }

    /** @throws AuthError if the user does not have this role, or is the last admin */
    public Decision<AuthRecord, Void, User> revoke(String uid, Grant grant) {
        User user = existing(uid);
        if (!user.grants().contains(grant)) {
            throw new AuthError(
                    404,
                    AuthError.Code.ERR_INVALID_DATA,
                    "'" + uid + "' is not " + grant + "; it has " + user.grants());
        }
        List<Grant> remaining =
                user.grants().stream().filter(one -> !one.equals(grant)).toList();
        requireOtherAdmin(user, remaining);
        User changed = user.withGrants(remaining);
        return done(changed, new AuthRecord.UserSet(changed));
    }

    /** Users of the provider do not count: an admin must be able to log in while it is down. */
    private void requireOtherAdmin(User user, List<Grant> remaining) {
        Predicate<List<Grant>> admin = grants -> grants.contains(Grant.of(Role.ADMIN));
        boolean others = accounts.localAdmins().anyMatch(one -> !one.uid().equals(user.uid()));
        if (admin.test(user.grants()) && !admin.test(remaining) && !others) {
            throw new AuthError(
                    409,
                    AuthError.Code.ERR_LAST_ADMIN,
                    "'" + user.uid() + "' is the last admin, so nobody could manage users. Create another local admin"
                            + " first: slipway auth user grant UID admin");
        }
    }

    /** @throws AuthError if the user does not exist, or has too many tokens */
    public Decision<AuthRecord, Void, ApiToken> issue(ApiToken token) {
        existing(token.uid());
        List<ApiToken> own = tokensOf(token.uid());
        if (own.stream()
                .anyMatch(
                        one -> one.name().equals(token.name()) && one.expires().isAfter(token.created()))) {
            throw new AuthError(
                    409,
                    AuthError.Code.ERR_INVALID_DATA,
                    "'" + token.uid() + "' has a token named '" + token.name() + "'; revoke it first, or choose"
                            + " another name");
        }
        List<AuthRecord> records = new ArrayList<>();
        own.stream()
                .filter(one -> !one.expires().isAfter(token.created()))
                .forEach(one -> records.add(new AuthRecord.TokenRevoked(one.id(), token.created(), one.expires())));
        if (own.size() - records.size() >= TOKENS_MAX) {
            throw AuthError.invalid(
                    "'" + token.uid() + "' has " + TOKENS_MAX + " tokens, which is the limit; revoke some");
        }
        records.add(new AuthRecord.TokenIssued(token));
        return new Decision<>(records, List.of(), token);
    }

    /** Records the use of an API token, unless it was revoked, or used shortly before. */
    public Decision<AuthRecord, Void, Boolean> use(String id, Instant now) {
        return accounts.token(id)
                .filter(token -> token.isNewUse(now))
                .map(token -> done(true, new AuthRecord.TokenIssued(token.usedAt(now))))
                .orElseGet(() -> Decision.reply(false));
    }

    private List<ApiToken> tokensOf(String uid) {
        return accounts.tokens().stream()
                .filter(token -> token.uid().equals(uid))
                .toList();
    }

    /** Revokes a token, from a login or an API token. The token need not be known. */
    public Decision<AuthRecord, Void, Boolean> revokeToken(String id, Instant now, Instant expires) {
        return accounts.isRevoked(id) || !expires.isAfter(now)
                ? Decision.reply(false)
                : done(true, new AuthRecord.TokenRevoked(id, now, expires));
    }

    /** Revokes all tokens of a user. @throws AuthError if the user does not exist */
    public Decision<AuthRecord, Void, User> revokeAll(String uid, String stamp) {
        User changed = existing(uid).withStamp(stamp);
        return new Decision<>(
                List.of(new AuthRecord.UserSet(changed), new AuthRecord.TokensRevoked(uid)), List.of(), changed);
    }

    Decision<AuthRecord, Void, User> endLogins(String uid, String stamp, boolean forGood) {
        User user = existing(uid).withStamp(stamp);
        User changed = forGood ? user.withoutCredentials() : user;
        return done(changed, new AuthRecord.UserSet(changed));
    }

    /**
     * Starts to sign with a new key. Deletes older keys that no valid token needs: they have been replaced for longer
     * than a login is valid, and no API token uses them.
     *
     * @param login how long a login is valid
     */
    public Decision<AuthRecord, Void, SigningKey> rotate(SigningKey key, Instant now, Duration login) {
        List<SigningKey> known = accounts.keys();
        List<String> forget = new ArrayList<>();
        for (int i = 0; i + 1 < known.size(); i++) {
            String id = known.get(i).id();
            Instant retired = known.get(i + 1).created();
            boolean needed = accounts.tokens().stream()
                    .anyMatch(token -> token.key().equals(id) && token.expires().isAfter(now));
            if (!needed && !retired.plus(login).isAfter(now)) {
                forget.add(id);
            }
        }
        return done(key, new AuthRecord.KeyAdded(key, forget));
    }

    /** A trust that does not change keeps its stamp. @throws AuthError if it is not valid */
    Decision<AuthRecord, Void, Trust> trust(Trust trust) {
        trust.check();
        if (!existing(trust.account()).isService()) {
            throw AuthError.invalid(
                    "'" + trust.account() + "' is a person; expected an account such as ci:shop:deploy");
        }
        Trust old = accounts.trusts().get(trust.name());
        return old != null && old.equals(trust.withStamp(old.stamp()))
                ? Decision.reply(old)
                : done(trust, new AuthRecord.TrustSet(trust));
    }

    Decision<AuthRecord, Void, Boolean> distrust(String name) {
        return accounts.trusts().containsKey(name)
                ? done(true, new AuthRecord.TrustRemoved(name))
                : Decision.reply(false);
    }

    /** @param key signs from now on; without one, the cluster has to have a key */
    Decision<AuthRecord, Void, IdentityKeys> identify(Optional<String> issuer, Optional<SigningKey> key) {
        List<SigningKey> keys = accounts.identity()
                .map(old -> key.map(old::rotated).orElse(old).keys())
                .or(() -> key.map(List::of))
                .orElseThrow(() -> AuthError.invalid("there is no key for the tokens of tasks yet"));
        IdentityKeys next = new IdentityKeys(
                issuer.or(() -> accounts.identity().map(IdentityKeys::issuer))
                        .orElseThrow(() -> AuthError.invalid("the tokens of tasks need an issuer")),
                keys);
        return done(next, new AuthRecord.IdentitySet(next));
    }

    private User existing(String uid) {
        return accounts.user(uid)
                .orElseThrow(
                        () -> new AuthError(404, AuthError.Code.ERR_UNKNOWN_USER_ID, "there is no user '" + uid + "'"));
    }

    private static <T> Decision<AuthRecord, Void, T> done(T reply, AuthRecord record) {
        return new Decision<>(List.of(record), List.of(), reply);
    }

    @Override
    public void apply(AuthRecord record) {
        accounts.apply(record);
    }

    @Override
    public byte[] encode(AuthRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public AuthRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, AuthRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(
                new Snapshot(accounts.records().stream().map(CODEC::tree).toList()));
    }

    @Override
    public void restore(byte[] snapshot) {
        Accounts restored = new Accounts();
        if (snapshot.length > 0) {
            CODEC.decode(snapshot, Snapshot.class)
                    .records()
                    .forEach(record -> restored.apply(CODEC.decode(record, AuthRecord.class)));
        }
        accounts = restored;
    }
}
