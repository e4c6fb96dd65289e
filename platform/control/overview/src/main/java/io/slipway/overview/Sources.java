package io.slipway.overview;

import io.slipway.events.EventFile;
import io.slipway.http.HttpHandler;
import io.slipway.jobs.state.JobsState;
import io.slipway.master.view.MasterView;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Where the lists come from.
 *
 * @param scheduler the newest snapshot
 * @param onSnapshot registers what is to run after each new one
 * @param master takes a snapshot; fails unless this master leads
 * @param jobs the same for the jobs
 * @param door the other APIs of this master, behind the check of permissions
 */
public record Sources(
        Supplier<SchedulerSnapshot> scheduler,
        Consumer<Runnable> onSnapshot,
        Supplier<CompletableFuture<MasterView>> master,
        Supplier<CompletableFuture<JobsState>> jobs,
        EventFile events,
        WatchedWrites writes,
        HttpHandler door) {}
