package io.slipway.node.master;

import io.slipway.access.AuthConfig;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.Directory;
import io.slipway.access.users.Provider;
import io.slipway.access.users.User;
import io.slipway.admission.Admission;
import io.slipway.backups.Rights;
import io.slipway.http.Precondition;
import io.slipway.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users, roles, tokens and agents of a cluster, as far as a restore must not bring them back. */
record MasterRights(Directory users, Teams teams, Admission admission, Clock clock) implements Rights {
    private static final String TOKEN = "token ";
    private static final String AGENT = "agent ";

    @Override
    public List<Right> given() {
        Accounts accounts = users.current().join();
        List<Right> all = new ArrayList<>();
        accounts.tokens()
                .forEach(token -> all.add(right(
                        "the token " + token.name() + " of " + token.uid(),
                        token.id(),
                        () -> users.revokeToken(token.id(), token.expires()))));
        accounts.trusts()
                .values()
                .forEach(trust ->
                        all.add(right("the trust " + trust.name(), trust.stamp(), () -> users.distrust(trust.name()))));
        accounts.users().forEach(user -> addUser(all, user));
        teams.current().join().all().forEach(team -> addGroups(all, team));
        accounts.provider().ifPresent(provider -> addProvider(all, provider));
        admission
                .list()
                .join()
                .forEach(token ->
                        all.add(right("the join token " + token.id(), "", () -> admission.revoke(token.id()))));
        admission
                .machines()
                .join()
                .forEach(machine -> all.add(
                        right("the machine " + machine.name(), "", () -> admission.revokeAgent(machine.name()))));
        return all;
    }

    private void addUser(List<Right> all, User user) {
        String uid = user.uid();
        String created = user.created().toString();
        all.add(right("the logins of " + uid, user.stamp(), () -> users.endLogins(uid, false)));
        if (user.canLogIn()) {
            all.add(right(
                    (user.isService() ? "the key of " : "the password of ") + uid,
                    user.passwordHash() + user.publicKey(),
                    () -> users.endLogins(uid, true)));
        }
        user.grants()
                .forEach(grant -> all.add(right(
                        "the role " + grant + " of " + uid,
                        created,
                        () -> users.revoke(uid, grant, Precondition.NONE))));
        all.add(right("the user " + uid, created, () -> users.remove(uid, Precondition.NONE)));
    }

    private void addGroups(List<Right> all, Team team) {
        for (Team.Member group : team.groups()) {
            all.add(right(
                    "the group " + group.name() + " in the team " + team.name(),
                    group.role().word(),
                    () -> teams.current().thenCompose(view -> {
                        Team now = view.teams().getOrDefault(team.name(), team);
                        return teams.put(now.with(without(now.groups(), group), now.names()));
                    })));
        }
    }

    private void addProvider(List<Right> all, Provider provider) {
        for (Provider.GroupRole role : provider.roles()) {
            all.add(right("the role " + role.grant() + " of the group " + role.group(), provider.issuer(), () -> {
                Provider now = users.accounts().provider().orElse(provider);
                return users.setProvider(now.withRoles(without(now.roles(), role)));
            }));
        }
        all.add(right("single sign-on at " + provider.issuer(), "", users::removeProvider));
    }

    private static <T> List<T> without(List<T> all, T one) {
        return all.stream().filter(other -> !other.equals(one)).toList();
    }

    private static Right right(String name, String version, Supplier<CompletableFuture<?>> revoke) {
        return new Right(name, version, () -> revoke.get().join());
    }

    /** The names of machines are used again, so those count as given. */
    @Override
    public Set<String> denied() {
        return Stream.concat(
                        users.current().join().revoked().keySet().stream().map(id -> TOKEN + id),
                        admission.lockedOut().join().stream().map(name -> AGENT + name))
                .collect(Collectors.toSet());
    }

    @Override
    public void deny(String entry) {
        if (entry.startsWith(AGENT)) {
            admission.revokeAgent(entry.substring(AGENT.length())).join();
        } else if (entry.startsWith(TOKEN)
                && users.accounts().token(entry.substring(TOKEN.length())).isEmpty()) {
            users.revokeToken(entry.substring(TOKEN.length()), clock.now().plus(AuthConfig.LOGIN))
                    .join();
        }
    }
}
