package io.slipway.folders;

import io.slipway.access.permissions.Owners;
import io.slipway.access.secrets.Secrets;
import io.slipway.jobs.Jobs;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.view.MasterView;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Deletes what a preview has: first its workloads, then their volumes, and its secrets last. Thread-safe. */
public record PreviewRemoval(Master master, Scheduler scheduler, Jobs jobs, Secrets secrets) {
    private static final SchedulerApi.Options FORCED = new SchedulerApi.Options(true, false, null, ChangeReview.NONE);

    /** The scheduler refuses to delete a volume until its tasks have ended, so this takes several calls. */
    public CompletableFuture<List<String>> clear(PathId path) {
        return scheduler
                .groupsWithVolumes()
                .thenCompose(stored -> removeWorkloads(stored.root(), path))
                .thenCompose(done -> jobs.change(all -> {
                    List<String> ids = all.state().jobs().values().stream()
                            .filter(entry -> entry.job().path().isWithin(path))
                            .map(entry -> entry.job().id())
                            .toList();
                    ids.forEach(id -> all.remove(id, true, dependent -> false));
                    return ids;
                }))
                .thenCompose(done -> scheduler.volumes(all -> all.removeWithin(path)))
                .thenCombine(
                        master.view(),
                        (volumes, view) -> Stream.concat(tasks(view, path), volumes.stream())
                                .toList())
                .thenCompose(left -> left.isEmpty()
                        ? secrets.removeWithin(path.toString().substring(1)).thenApply(done -> left)
                        : CompletableFuture.completedFuture(left));
    }

    /** Without wiping, which would also delete named volumes outside the path that only these mount. */
    private CompletableFuture<?> removeWorkloads(Group root, PathId path) {
        if (root.group(path).isPresent()) {
            return scheduler.api().deleteGroup(path, false, FORCED);
        }
        if (root.pod(path).isPresent()) {
            return scheduler.api().deletePod(path, false, FORCED);
        }
        return root.app(path).isPresent() ? scheduler.api().deleteApp(path, false, FORCED) : CompletableFuture.allOf();
    }

    private static Stream<String> tasks(MasterView view, PathId path) {
        return view.frameworks().stream()
                .flatMap(framework -> framework.tasks().stream())
                .filter(task -> !task.state().terminal()
                        && Owners.ofTask(task.id().value()).isWithin(path))
                .map(task -> "the task " + task.id().value());
    }
}
