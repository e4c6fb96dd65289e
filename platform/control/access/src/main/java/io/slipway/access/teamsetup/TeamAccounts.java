package io.slipway.access.teamsetup;

import io.slipway.access.permissions.Grant;
import io.slipway.access.teams.Team;
import io.slipway.access.users.ApiToken;
import io.slipway.access.users.CiAccounts;
import io.slipway.access.users.User;
import io.slipway.client.Team.CiAccount;
import io.slipway.client.Team.CiToken;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.ApiError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The CI accounts of one team. */
record TeamAccounts(TeamParts parts, Team team) {
    private static final int ACCOUNTS_MAX = 50;

    List<CiAccount> all() {
        String prefix = uid("");
        List<ApiToken> tokens = parts.users().accounts().tokens();
        return parts.users().accounts().users().stream()
                .map(User::uid)
                .filter(uid -> uid.startsWith(prefix))
                .map(uid -> new CiAccount(
                        uid.substring(prefix.length()),
                        uid,
                        tokens.stream()
                                .filter(token -> token.uid().equals(uid))
                                .map(token -> new CiToken(token.id(), token.name(), token.expires(), token.used()))
                                .toList()))
                .toList();
    }

    List<String> names() {
        return all().stream().map(CiAccount::name).toList();
    }

    private String uid(String name) {
        return CiAccounts.uid(team.name(), name);
    }

    /** @throws ApiError if these cannot be added */
    void check(List<Team.Member> added) {
        if (!added.isEmpty() && !parts.logins()) {
            throw ApiError.unprocessable("this cluster has no logins, so programs need no CI account");
        }
        if (Stream.concat(names().stream(), added.stream().map(Team.Member::name))
                        .distinct()
                        .count()
                > ACCOUNTS_MAX) {
            throw ApiError.unprocessable("a team can have " + ACCOUNTS_MAX + " CI accounts; remove some first");
        }
    }

    /** An account that is removed loses its tokens, also if it is added again. */
    CompletableFuture<Void> change(List<Team.Member> added, List<String> removed) {
        return CompletableFuture.allOf(Stream.concat(
                        names().stream()
                                .filter(removed::contains)
                                .map(name -> parts.users().remove(uid(name), Precondition.NONE)),
                        added.stream()
                                .map(one -> parts.users()
                                        .putCiAccount(uid(one.name()), new Grant(one.role(), team.path()))))
                .toArray(CompletableFuture<?>[]::new));
    }
}
