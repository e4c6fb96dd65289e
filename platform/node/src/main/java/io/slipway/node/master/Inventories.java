package io.slipway.node.master;

import io.slipway.access.Auth;
import io.slipway.access.enforcement.Inventory;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.state.JobEntry;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.master.Master;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.FrameworkView;
import io.slipway.replication.NotLeadingException;
import io.slipway.scheduler.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects from the components of the leader all that policies apply to at or below a path. */
record Inventories(Master master, Scheduler scheduler, Jobs jobs, Auth auth)
        implements Function<PathId, CompletableFuture<Inventory>> {
    @Override
    public CompletableFuture<Inventory> apply(PathId path) {
        return master.view()
                .thenCombineAsync(
                        jobs.read(),
                        (view, known) -> new Inventory(
                                path,
                                scheduler
                                        .groups()
                                        .orElseThrow(() -> new NotLeadingException("the scheduler has not taken over")),
                                known.jobs().values().stream()
                                        .filter(entry -> entry.job().path().isWithin(path))
                                        .flatMap(Inventories::asApp)
                                        .toList(),
                                view.frameworks().stream()
                                        .map(Inventories::running)
                                        .toList(),
                                auth.pathsOfDevelopers()));
    }

    private static Stream<AppDefinition> asApp(JobEntry entry) {
        try {
            return Stream.of(JobApp.of(entry.job()));
        } catch (ValidationFailure storedByAnEarlierVersion) {
            return Stream.empty(); // its runs fail anyway
        }
    }

    private static Inventory.Running running(FrameworkView framework) {
        return new Inventory.Running(
                framework.info(),
                framework.tasks().stream()
                        .filter(task -> !task.state().terminal())
                        .map(Task::info)
                        .toList());
    }
}
