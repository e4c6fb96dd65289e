package io.slipway.access.users;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current users, tokens and keys. Only {@link AuthCore} changes them, on its event loop. Any thread can read them,
 * and may see a change that is only partly applied.
 */
public final class Accounts {
    private final Map<String, User> users = new ConcurrentHashMap<>();
    /** An index, because each request with the owner's token needs one of them. */
    private final Map<String, User> localAdmins = new ConcurrentHashMap<>();

    private final Map<String, ApiToken> tokens = new ConcurrentHashMap<>();
    private final Map<String, Instant> revoked = new ConcurrentHashMap<>();
    private final Map<String, SigningKey> keys = new ConcurrentHashMap<>();
    private final Map<String, Trust> trusts = new ConcurrentSkipListMap<>();
    private volatile Optional<IdentityKeys> identity = Optional.empty();
    private volatile String cluster = "";
    private volatile @Nullable SigningKey signing;
    private volatile @Nullable Provider provider;

    /** The cluster id; empty until a master has led for the first time. */
    public String cluster() {
        return cluster;
    }

    public Optional<User> user(String uid) {
        return Optional.ofNullable(users.get(uid));
    }

    /** Empty without single sign-on. */
    public Optional<Provider> provider() {
        return Optional.ofNullable(provider);
    }

    /** By name, sorted. */
    public Map<String, Trust> trusts() {
        return Collections.unmodifiableMap(trusts);
    }

    /** Empty until the first leader has created them. */
    public Optional<IdentityKeys> identity() {
        return identity;
    }

    /** The user that the provider knows by this id. */
    public Optional<User> bySubject(String subject) {
        return users.values().stream()
                .filter(user -> user.remote().map(RemoteAccount::subject).equals(Optional.of(subject)))
                .findAny();
    }

    /** Until when the tokens of a user work if the provider does not confirm the user again. */
    public Instant confirmedUntil(User user) {
        return user.remote()
                .map(remote -> provider()
                        .map(known -> remote.confirmed().plus(known.validFor()))
                        .orElse(Instant.EPOCH))
                .orElse(Instant.MAX);
    }

    /** All users, sorted by name. */
    public List<User> users() {
        return users.values().stream().sorted(Comparator.comparing(User::uid)).toList();
    }

    /** The admins who do not depend on single sign-on. */
    public Stream<User> localAdmins() {
        return localAdmins.values().stream();
    }

    public Optional<ApiToken> token(String id) {
        return Optional.ofNullable(tokens.get(id));
    }

    /** All API tokens, oldest first. */
    public List<ApiToken> tokens() {
        return tokens.values().stream()
                .sorted(Comparator.comparing(ApiToken::created).thenComparing(ApiToken::id))
                .toList();
    }

    /** Whether a token was revoked. */
    public boolean isRevoked(String id) {
        return revoked.containsKey(id);
    }

    /** A key that verifies tokens. */
    public Optional<SigningKey> key(String id) {
        return Optional.ofNullable(keys.get(id));
    }

    /** All keys that verify tokens, oldest first. */
    public List<SigningKey> keys() {
        return keys.values().stream()
                .sorted(Comparator.comparing(SigningKey::created).thenComparing(SigningKey::id))
                .toList();
    }

    /** The key that signs new tokens; empty until a master has led for the first time. */
    public Optional<SigningKey> signing() {
        return Optional.ofNullable(signing);
    }

    /** The ids of revoked tokens, and when each would have expired. */
    public Map<String, Instant> revoked() {
        return Map.copyOf(revoked);
    }

    void apply(AuthRecord record) {
        switch (record) {
            case AuthRecord.ClusterNamed named -> cluster = named.id();
            case AuthRecord.UserSet set -> put(set.user());
            case AuthRecord.UserRemoved removed -> {
                users.remove(removed.uid());
                localAdmins.remove(removed.uid());
                removeTokens(removed.uid());
                trusts.values().removeIf(trust -> trust.account().equals(removed.uid()));
            }
            case AuthRecord.TrustSet set -> trusts.put(set.trust().name(), set.trust());
            case AuthRecord.TrustRemoved removed -> trusts.remove(removed.name());
            case AuthRecord.IdentitySet set -> identity = Optional.of(set.identity());
            case AuthRecord.ProviderSet set -> provider = set.provider();
            case AuthRecord.ProviderRemoved _ -> provider = null;
            case AuthRecord.TokenIssued issued -> tokens.put(issued.token().id(), issued.token());
            case AuthRecord.TokenRevoked one -> {
                tokens.remove(one.id());
                revoked.values().removeIf(expires -> !expires.isAfter(one.at()));
                revoked.put(one.id(), one.expires());
            }
            case AuthRecord.TokensRevoked all -> removeTokens(all.uid());
            case AuthRecord.KeyAdded added -> {
                keys.replaceAll((id, key) -> key.retired());
                added.forget().forEach(keys::remove);
                keys.put(added.key().id(), added.key());
                signing = added.key();
            }
        }
    }

    private void put(User user) {
        users.put(user.uid(), user);
        boolean admin = user.remote().isEmpty() && user.grants().contains(Grant.of(Role.ADMIN));
        localAdmins.compute(user.uid(), (_, _) -> admin ? user : null);
    }

    private void removeTokens(String uid) {
        tokens.values().removeIf(token -> token.uid().equals(uid));
    }

    /** The records that produce this state when applied to an empty one. */
    Collection<AuthRecord> records() {
        List<AuthRecord> records = new ArrayList<>();
        if (!cluster.isEmpty()) {
            records.add(new AuthRecord.ClusterNamed(cluster));
        }
        provider().ifPresent(known -> records.add(new AuthRecord.ProviderSet(known)));
        users().forEach(user -> records.add(new AuthRecord.UserSet(user)));
        trusts.values().forEach(trust -> records.add(new AuthRecord.TrustSet(trust)));
        identity.ifPresent(known -> records.add(new AuthRecord.IdentitySet(known)));
        keys().stream()
                .filter(key -> !key.signs())
                .forEach(key -> records.add(new AuthRecord.KeyAdded(key, List.of())));
        signing().ifPresent(key -> records.add(new AuthRecord.KeyAdded(key, List.of())));
        tokens().forEach(token -> records.add(new AuthRecord.TokenIssued(token)));
        revoked.forEach((id, expires) -> records.add(new AuthRecord.TokenRevoked(id, Instant.EPOCH, expires)));
        return records;
    }
}
