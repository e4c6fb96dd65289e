package io.slipway.access.enforcement;

import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The apps and pods of a team that its quota does not count: those with a role from before the team, and those on
 * public agents. Developers can change and restart them, but not make them larger. Pure.
 */
record OutsideQuota(TeamsView teams) {
    private static final String PUBLIC_ROLE = "slave_public";

    /** @throws ApiError 403 if a developer may not make this change */
    void check(@Nullable RunSpec was, RunSpec is) {
        String team = teams.of(is.id()).map(Team::name).orElse(null);
        if (team != null && isOutside(is, team) && (was == null || !isOutside(was, team) || grows(was, is))) {
            throw new ApiError(
                    403,
                    is.id() + " would take more resources outside the quota of the team " + team + ", because "
                            + causeAndFix(is, team));
        }
    }

    private static String causeAndFix(RunSpec spec, String team) {
        if (acceptsPublic(spec)) {
            return "it runs on public agents; ask an operator or admin for this change";
        }
        return "it has the role '" + spec.role() + "'. Give it the team's role, which restarts it: "
                + (spec instanceof AppDefinition
                        ? "slipway app update " + spec.id() + " role=" + team
                        : "send its definition again, without a role");
    }

    private static boolean isOutside(RunSpec spec, String team) {
        return !spec.role().equals(team) || acceptsPublic(spec);
    }

    private static boolean acceptsPublic(RunSpec spec) {
        List<String> accepted = spec.acceptedResourceRoles();
        return accepted != null && accepted.contains(PUBLIC_ROLE);
    }

    private static boolean grows(RunSpec was, RunSpec is) {
        boolean moreNodes =
                is.isOnEveryNode() && !(was.isOnEveryNode() && is.constraints().containsAll(was.constraints()));
        boolean stopsBorrowing =
                was.scheduling().revocable() && !is.scheduling().revocable();
        return moreNodes
                || stopsBorrowing
                || Stream.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS)
                        .anyMatch(name -> most(is, name) > most(was, name));
    }

    private static double most(RunSpec spec, String resource) {
        int scaled = spec.autoscale() != null ? spec.autoscale().max() : 0;
        return (double) spec.resources().milli(resource) * Math.max(scaled, spec.instances());
    }
}
