package io.slipway.access.disk;

import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.health.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Refuses further volumes to teams that have used up their disk. It judges requests and never launches, so nothing is
 * kept from restarting. Thread-safe.
 *
 * @param uses by the name of a team; empty if it has no limit, or has not been measured yet. It must not block
 */
public record DiskQuotas(Supplier<TeamsView> teams, Function<String, Optional<DiskUse>> uses) {
    private Optional<DiskUse> enforced(PathId path) {
        return teams.get().of(path).filter(Team::countsDisk).map(Team::name).flatMap(uses);
    }

    /** Returns why a change of apps and pods asks for too much; empty if it does not. */
    public List<String> objections(Group before, Group after) {
        List<String> all = new ArrayList<>();
        before.groups()
                .changesTo(
                        after.groups(),
                        (team, was, is) -> enforced(team)
                                .ifPresent(use -> use.excess(specs(before, team), specs(after, team))
                                        .ifPresent(total -> all.add(refusal(team, use, total)))));
        return all;
    }

    /** Returns why no volume may be created in a group; empty if one may. */
    public List<String> objectionsToVolume(PathId group) {
        return enforced(group)
                .filter(use -> use.used() >= use.limit())
                .map(use -> refusal(PathId.ROOT.childTowards(group), use, use.used()))
                .stream()
                .toList();
    }

    /** Returns a problem for each team whose volumes hold more than its limit. */
    public List<Problem> problems() {
        return teams.get().all().stream()
                .map(Team::path)
                .flatMap(team -> enforced(team)
                        .filter(use -> use.used() > use.limit())
                        .map(use -> Problem.warning(
                                        "team-disk-full",
                                        team.toString(),
                                        "its volumes hold " + use.used() + " MiB, and its quota is "
                                                + Math.round(use.limit()) + " MiB, so it gets no further volumes",
                                        "slipway volume list " + team)
                                .withPath(team.toString()))
                        .stream())
                .toList();
    }

    private static List<RunSpec> specs(Group root, PathId team) {
        return root.group(team).stream().flatMap(Group::allRunSpecs).toList();
    }

    private static String refusal(PathId team, DiskUse use, long total) {
        return "the team " + team.name() + " would take " + total + " MiB of disk, but its quota is "
                + Math.round(use.limit()) + " MiB; its volumes hold " + use.used()
                + " MiB. Delete data or unused volumes ('slipway volume list " + team
                + "'), or ask an admin for: slipway team update " + team.name() + " --disk SIZE";
    }
}
