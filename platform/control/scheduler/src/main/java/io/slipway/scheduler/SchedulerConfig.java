package io.slipway.scheduler;

import io.slipway.placement.AcceptedRoles;
import io.slipway.placement.Strategy;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The scheduler's configuration.
 *
 * @param frameworkName the name under which the scheduler registers with the master
 * @param hostname the scheduler's host name; for display only
 * @param frontDoor the cluster's URL, which tasks get as {@code SLIPWAY_URL}; read at each launch
 * @param roles the roles that the scheduler always has, in addition to those of its apps. The first is the default role
 *     of apps
 * @param defaultAcceptedRoles the resource roles accepted by apps that list none, in addition to the app's own role
 * @param failoverTimeout how long the master keeps the tasks running while no scheduler is connected
 * @param placement how to choose when several agents fit
 * @param waitingChangesMax how many changes may wait for the log before further ones are refused
 */
public record SchedulerConfig(
        String frameworkName,
        String hostname,
        Supplier<String> frontDoor,
        List<String> roles,
        Set<String> defaultAcceptedRoles,
        Duration failoverTimeout,
        Strategy placement,
        int waitingChangesMax) {
    /** The default of {@code waitingChangesMax}. */
    public static final int DEFAULT_WAITING_CHANGES_MAX = 5_000;

    /** Marathon's default. */
    public static final Duration DEFAULT_FAILOVER_TIMEOUT = Duration.ofDays(7);

    /** @throws IllegalArgumentException without a role */
    public SchedulerConfig {
        roles = List.copyOf(roles);
        defaultAcceptedRoles = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(defaultAcceptedRoles));
        if (roles.isEmpty() || defaultAcceptedRoles.isEmpty()) {
            throw new IllegalArgumentException("the scheduler needs at least one role and one accepted role");
        }
        if (waitingChangesMax < 1) {
            throw new IllegalArgumentException(waitingChangesMax + " changes may wait for the log: expected 1 or more");
        }
    }

    /**
     * The defaults of DC/OS: the framework is called marathon and has the role of public agents; apps have the role
     * {@code *} and accept unreserved resources.
     */
    public static SchedulerConfig of(String hostname, Supplier<String> frontDoor) {
        return new SchedulerConfig(
                "marathon",
                hostname,
                frontDoor,
                List.of(Resources.UNRESERVED, AcceptedRoles.PUBLIC),
                Set.of(Resources.UNRESERVED),
                DEFAULT_FAILOVER_TIMEOUT,
                Strategy.SPREAD,
                DEFAULT_WAITING_CHANGES_MAX);
    }

    /** Returns a copy with another placement strategy. */
    public SchedulerConfig withPlacement(Strategy strategy) {
        return new SchedulerConfig(
                frameworkName,
                hostname,
                frontDoor,
                roles,
                defaultAcceptedRoles,
                failoverTimeout,
                strategy,
                waitingChangesMax);
    }

    /** Returns a copy with another limit of waiting changes. */
    public SchedulerConfig withWaitingChangesMax(int most) {
        return new SchedulerConfig(
                frameworkName, hostname, frontDoor, roles, defaultAcceptedRoles, failoverTimeout, placement, most);
    }
}
