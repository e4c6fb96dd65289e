package io.slipway.jobs;

import io.slipway.jobs.decision.Launches;
import io.slipway.marathonapi.Group;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The configuration of the jobs component.
 *
 * @param hostname its host name; for display only
 * @param frontDoor the cluster's URL; for display only
 * @param tasks creates the tasks of runs, in the way of the scheduler
 * @param groups the scheduler's groups, whose enforced roles apply to jobs too; empty until it has read its log
 */
public record JobsConfig(
        String hostname, Supplier<String> frontDoor, Launches.TaskMaker tasks, Supplier<Optional<Group>> groups) {}
