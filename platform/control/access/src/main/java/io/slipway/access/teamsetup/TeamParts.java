package io.slipway.access.teamsetup;

import io.slipway.access.names.NameGuard;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.access.users.Directory;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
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

    static ApiError unknown(String name) {
        return new ApiError(404, "there is no team '" + name + "'; see 'slipway team list'");
    }
}
