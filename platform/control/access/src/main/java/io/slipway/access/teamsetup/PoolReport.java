package io.slipway.access.teamsetup;

import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.client.Team.Pool;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the pool of a team with where its tasks and data are. Pure. */
record PoolReport(Team.Pool pool, List<TeamCluster.Site> sites, TeamsView teams) {

    static Optional<PoolReport> of(Team team, TeamCluster.Inventory present, TeamsView teams) {
        return team.pool().map(pool -> new PoolReport(pool, present.sites().apply(team.name()), teams));
    }

    private Stream<TeamCluster.Site> sites(boolean inside) {
        return sites.stream().filter(site -> site.pool().equals(pool.name()) == inside);
    }

    Pool summary() {
        return new Pool(
                pool.name(),
                teams.all().stream()
                        .flatMap(team -> team.pool().stream())
                        .anyMatch(new Team.Pool(pool.name(), true)::equals),
                sites(true).map(TeamCluster.Site::host).sorted().toList());
    }

    /** @throws ApiError 409 if the pool is empty, as after a typing error */
    void requireNodes() {
        if (sites(true).findAny().isEmpty()) {
            throw new ApiError(
                    409, "nothing was changed. " + withoutNodes() + " To bind it anyway, repeat this with --force.");
        }
    }

    private String withoutNodes() {
        return "No node has the attribute pool:" + pool.name() + ", so no new work of the team can start.";
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (sites(true).findAny().isEmpty()) {
            notes.add(withoutNodes());
        }
        List<String> data = outside(TeamCluster.Site::volumes);
        if (!data.isEmpty()) {
            notes.add("This data is outside the pool, and its tasks still start there: " + TeamSetup.listed(data)
                    + ". 'slipway volume move' brings a volume into the pool.");
        }
        List<String> tasks = outside(TeamCluster.Site::tasks).stream()
                .filter(one -> !data.contains(one))
                .toList();
        if (!tasks.isEmpty()) {
            notes.add("These run outside the pool: " + TeamSetup.listed(tasks)
                    + ". Those without data there move when they restart.");
        }
        long others = sites(true)
                .flatMap(site -> site.others().stream())
                .filter(name -> Optional.ofNullable(teams.teams().get(name))
                        .flatMap(Team::pool)
                        .filter(its -> its.name().equals(pool.name()))
                        .isEmpty())
                .count();
        if (others > 0 && summary().exclusive()) {
            notes.add("Tasks of others still run in the pool: " + others
                    + ". They leave when they restart, unless they have data there.");
        }
        return notes;
    }

    private List<String> outside(Function<TeamCluster.Site, List<PathId>> what) {
        return sites(false)
                .flatMap(site -> what.apply(site).stream().map(id -> id + " on " + site.host()))
                .distinct()
                .sorted()
                .toList();
    }
}
