package io.slipway.access.enforcement;

import io.slipway.access.permissions.Owners;
import io.slipway.access.policy.Policy;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.TaskWishes;
import io.slipway.access.policy.Wish;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that can start commands in a cluster at one moment.
 *
 * @param scope the path outside of which apps, pods and jobs are left out
 * @param jobs as apps
 * @param developed the paths of which somebody is a developer
 */
public record Inventory(
        PathId scope, Group root, List<AppDefinition> jobs, List<Running> frameworks, Set<PathId> developed) {
    /** A framework with its tasks that have not ended. */
    public record Running(FrameworkInfo framework, List<TaskInfo> tasks) {}

    /** What other frameworks than the built-in ones ask for is only known from their present tasks. */
    List<Workload> workloads() {
        List<Workload> all = new ArrayList<>();
        Stream.<RunSpec>concat(root.allApps().values().stream(), root.allPods().values().stream())
                .filter(spec -> spec.id().isWithin(scope))
                .forEach(spec -> all.add(Workload.of(spec)));
        jobs.forEach(job -> all.add(Workload.ofJob(job)));
        for (Running running : frameworks) {
            PathId path = FrameworkPaths.of(running.framework());
            if (!path.isRoot()) {
                List<Wish> wishes = running.tasks().stream()
                        .flatMap(task -> TaskWishes.of(List.of(task)).stream())
                        .distinct()
                        .toList();
                all.add(new Workload(path, "framework", FrameworkPaths.origin(running.framework()), wishes));
            }
        }
        return all;
    }

    /** The paths with tasks that were started without isolation. */
    Set<PathId> exposed() {
        Set<PathId> paths = new HashSet<>();
        for (Running running : frameworks) {
            PathId path = FrameworkPaths.of(running.framework());
            running.tasks().stream()
                    .filter(task -> Confinement.of(task).isEmpty())
                    .forEach(task -> paths.add(
                            path.isRoot() ? Owners.ofTask(task.taskId().value()) : path));
        }
        return paths;
    }

    /** The policies once they are enforced. Nobody knows who wrote a definition, so all paths of developers count. */
    PolicyState enforced(PolicyState policies) {
        PolicyState next = policies.withSwitches(true, policies.hidesDefinitions());
        for (PathId path : policies.enforces() ? Set.<PathId>of() : developed) {
            next = path.isRoot() ? next : next.with(path, Policy::asConfined);
        }
        return next;
    }
}
