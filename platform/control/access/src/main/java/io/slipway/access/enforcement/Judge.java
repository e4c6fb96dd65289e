package io.slipway.access.enforcement;

import io.slipway.access.policy.Permit;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Power;
import io.slipway.access.policy.Wish;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The one check of workloads against policies. It says what holds while they are enforced. Pure. */
record Judge(PolicyState policies, TeamsView teams) {
    static final Permit UNCONFINED = Permit.of(Power.UNCONFINED);

    /** How a workload runs. */
    enum Standing {
        /** With all that it asks for, by default as the agent's user. */
        FREE,
        /** With all that it asks for, by default as the user of its path: an admin's package. */
        UNPRIVILEGED,
        /** With what the policy allows, by default as the user of its path. */
        CONFINED
    }

    Standing standing(PathId path, Workload.Origin origin) {
        Optional<Boolean> exempt = policies.ruling(path, UNCONFINED);
        if (path.isRoot() || exempt.orElse(false)) {
            return Standing.FREE;
        }
        boolean confined = exempt.isPresent()
                || origin == Workload.Origin.DEVELOPER
                || teams.of(path).isPresent()
                || PolicyState.upwards(path).stream()
                        .anyMatch(above -> policies.at(above).confined());
        if (confined) {
            return Standing.CONFINED;
        }
        return origin == Workload.Origin.PACKAGE ? Standing.UNPRIVILEGED : Standing.FREE;
    }

    /** Whether everything at this path is confined, whoever defines it. */
    boolean confines(PathId path) {
        return standing(path, Workload.Origin.ANYBODY) == Standing.CONFINED;
    }

    /** Whether it runs as the user of its path. */
    boolean isolates(Workload workload) {
        return standing(workload.path(), workload.origin()) != Standing.FREE;
    }

    /**
     * Whether the web pages of an app must be kept from the origin of the API.
     *
     * @param developed whether a developer can give it content, such as a driver to an admin's Spark
     */
    boolean separatesPages(PathId app, Predicate<PathId> developed) {
        if (policies.allows(app, Permit.of(Power.CLUSTER_ORIGIN)) || policies.allows(app, UNCONFINED)) {
            return false;
        }
        return confines(app) || (teams.unixUser(app).isPresent() && developed.test(app));
    }

    /** What a workload asks for and may not have. */
    List<Wish> refused(Workload workload) {
        if (standing(workload.path(), workload.origin()) != Standing.CONFINED) {
            return List.of();
        }
        Optional<Permit> own = teams.unixUser(workload.path()).map(user -> new Permit(Power.USER, user.name()));
        return workload.wishes().stream()
                .filter(wish ->
                        !policies.allows(workload.path(), wish.permit()) && !own.equals(Optional.of(wish.permit())))
                .toList();
    }

    Judge with(PolicyState others) {
        return new Judge(others, teams);
    }
}
