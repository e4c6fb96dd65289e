package io.slipway.access.teamsetup;

import io.slipway.access.names.NameGuard;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.access.users.Directory;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The components that keep the parts of a team.
 *
 * @param logins whether the cluster has them
 * @param checkWorkloads fails if a new team's policy would change how the workloads at its path run
 */
public record TeamParts(
        Teams teams,
        TeamCluster cluster,
        TeamRemains remains,
        Directory users,
        boolean logins,
        Secrets secrets,
        Policies policies,
        NameGuard names,
        Function<PathId, CompletableFuture<Void>> checkWorkloads) {
    Members members() {
        return new Members(users, logins);
    }

    Team existing(String name) {
        Team team = teams.view().teams().get(name);
        if (team == null) {
            throw unknown(name);
        }
        return team;
    }

    /** It covers all that a change of the team can set. */
    String version(Team team, TeamCluster.Inventory present) {
        TeamCluster.Quota quota = present.quotas().apply(team.name());
        return Precondition.versionOf(List.of(team, members().of(team), quota.limit(), quota.guarantee())
                .toString());
    }

    void check(Precondition expected, String name, TeamCluster.Inventory present) {
        expected.check(
                "the team " + name,
                Optional.ofNullable(teams.view().teams().get(name)).map(team -> version(team, present)));
    }

    static ApiError unknown(String name) {
        return new ApiError(404, "there is no team '" + name + "'; see 'slipway team list'");
    }
}
