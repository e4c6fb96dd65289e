package io.slipway.problems;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.endpoints.Proxies;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.view.MasterView;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the leader checks for problems. No part may block.
 *
 * @param scheduler its newest snapshot; empty until it leads
 * @param lostSpreads empty until the scheduler has looked for them
 * @param jobWaits why a run is not launched
 * @param health asks all nodes
 */
public record ProblemSources(
        Supplier<Optional<SchedulerSnapshot>> scheduler,
        Supplier<Optional<List<AppSpread>>> lostSpreads,
        Supplier<List<Proxies.About>> balancers,
        Supplier<CompletableFuture<JobsState>> jobs,
        Function<Run, String> jobWaits,
        Supplier<CompletableFuture<MasterView>> master,
        Function<MasterView, CompletableFuture<List<NodeHealth>>> health) {}
