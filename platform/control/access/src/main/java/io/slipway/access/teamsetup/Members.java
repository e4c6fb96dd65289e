package io.slipway.access.teamsetup;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.access.teams.Team;
import io.slipway.access.users.CiAccounts;
import io.slipway.access.users.Directory;
import io.slipway.access.users.User;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The members of teams: all users with a role at or below a team's path, however they got it. */
record Members(Directory directory, boolean logins) {
    /** @param path the team's, or one below it */
    record Membership(String name, Role role, PathId path) {}

    List<Membership> of(Team team) {
        return directory.accounts().users().stream()
                .flatMap(user -> user.grants().stream()
                        .filter(grant -> grant.path().isWithin(team.path()))
                        .map(grant -> new Membership(user.uid(), grant.role(), grant.path())))
                .toList();
    }

    Set<String> names(Team team) {
        return of(team).stream().map(Membership::name).collect(Collectors.toSet());
    }

    /**
     * @param byOwner a further role can break the program behind a service account, so only admins add those
     * @throws ApiError if one of them is no user, or cannot be added
     */
    void check(Team team, List<Team.Member> members, boolean byOwner) {
        for (Team.Member member : members) {
            if (!logins) {
                throw ApiError.unprocessable("'" + member.name() + "' cannot be a member, because this cluster has no"
                        + " logins; leave members out, or turn logins on"
                        + " ('slipway up' without --no-login, or auth = true)");
            }
            if (directory.accounts().user(member.name()).isEmpty()) {
                throw ApiError.unprocessable("there is no user '" + member.name()
                        + "'; add it first: slipway auth user add " + member.name());
            }
            if (CiAccounts.teamOf(member.name()).isPresent()) {
                throw ApiError.unprocessable("'" + member.name()
                        + "' is a CI account, which only works in its own team; --account adds one");
            }
            if (byOwner
                    && directory
                            .accounts()
                            .user(member.name())
                            .filter(User::isService)
                            .isPresent()
                    && !names(team).contains(member.name())) {
                throw new ApiError(
                        403,
                        "only an admin can add the service account '" + member.name()
                                + "'; --account adds one that belongs to the team");
            }
        }
    }

    /** Gives each of {@code added} its role in place of those that it has in the team. */
    CompletableFuture<?> change(Team team, List<Team.Member> added, Collection<String> removed) {
        List<Membership> wanted = added.stream()
                .map(one -> new Membership(one.name(), one.role(), team.path()))
                .toList();
        List<CompletableFuture<?>> changes = new ArrayList<>();
        wanted.forEach(
                one -> changes.add(directory.grant(one.name(), new Grant(one.role(), one.path()), Precondition.NONE)));
        for (Membership old : of(team)) {
            boolean named = removed.contains(old.name())
                    || added.stream().anyMatch(one -> one.name().equals(old.name()));
            if (named && !wanted.contains(old)) {
                changes.add(directory.revoke(old.name(), new Grant(old.role(), old.path()), Precondition.NONE));
            }
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture<?>[]::new));
    }
}
