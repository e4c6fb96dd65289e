package io.slipway.access.users;

import io.slipway.replication.Decision;
import io.slipway.runtime.files.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules for changes of the provider and its users. Pure. */
record RemoteUsers(Accounts accounts) {
    private static final int NAME_MAX = 80;

    /** Subjects are only unique within one issuer, so the users of another one are removed. */
    Decision<AuthRecord, Void, Provider> configure(Provider provider) {
        boolean same = accounts.provider()
                .filter(old -> old.issuer().equals(provider.issuer()))
                .isPresent();
        List<AuthRecord> records = new ArrayList<>(same ? List.of() : removals());
        records.add(new AuthRecord.ProviderSet(provider));
        return new Decision<>(records, List.of(), provider);
    }

    /** Returns whether there was a provider. */
    Decision<AuthRecord, Void, Boolean> remove() {
        if (accounts.provider().isEmpty()) {
            return Decision.reply(false);
        }
        List<AuthRecord> records = new ArrayList<>(removals());
        records.add(new AuthRecord.ProviderRemoved());
        return new Decision<>(records, List.of(), true);
    }

    private List<AuthRecord> removals() {
        return accounts.users().stream()
                .filter(user -> user.remote().isPresent())
                .<AuthRecord>map(user -> new AuthRecord.UserRemoved(user.uid()))
                .toList();
    }

    /** Updates the user with this subject, or creates one. */
    Decision<AuthRecord, Void, User> logIn(String issuer, String name, RemoteAccount remote, String stamp) {
        if (accounts.provider()
                .filter(provider -> provider.issuer().equals(issuer))
                .isEmpty()) {
            throw AuthError.invalid("single sign-on was changed during this login; log in again");
        }
        User user = accounts.bySubject(remote.subject())
                .orElseGet(
                        () -> new User(freeId(name, remote.subject()), "", "", "", stamp, remote.loggedIn(), List.of()))
                .withRemote(remote);
        return new Decision<>(List.of(new AuthRecord.UserSet(user)), List.of(), user);
    }

    private String freeId(String name, String subject) {
        if (accounts.users().size() >= AuthCore.USERS_MAX) {
            throw AuthError.invalid("there are " + AuthCore.USERS_MAX + " users already, which is the limit");
        }
        String plain = name.replaceAll("[^A-Za-z0-9._@+-]", "_");
        String uid = RemoteAccount.PREFIX + plain.substring(0, Math.min(NAME_MAX, plain.length()));
        while (accounts.user(uid).isPresent()) {
            uid += "-" + Sha256.of(subject).substring(0, 6);
        }
        return uid;
    }

    /** Returns false if the user was removed or has logged in again since {@code before}. */
    Decision<AuthRecord, Void, Boolean> update(String uid, RemoteAccount before, RemoteAccount after, String stamp) {
        User user = accounts.user(uid)
                .filter(one -> one.remote().equals(Optional.of(before)))
                .orElse(null);
        if (user == null || before.equals(after)) {
            return Decision.reply(false);
        }
        User changed = (after.equals(before.ended()) ? user.withStamp(stamp) : user).withRemote(after);
        return new Decision<>(List.of(new AuthRecord.UserSet(changed)), List.of(), true);
    }
}
