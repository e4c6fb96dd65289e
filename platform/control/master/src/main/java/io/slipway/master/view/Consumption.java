package io.slipway.master.view;

import io.slipway.allocator.Quota;
import io.slipway.master.tasks.Task;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * The resources that count against the quota of each role: those of its tasks, reserved or not. A role includes the
 * roles below it. Owner thread only.
 */
public final class Consumption {
    private final Map<String, ResourceSum> byRole = new HashMap<>();

    /** Adds the resources of a task, unless it has ended. */
    public void addTask(Task task) {
        if (!task.state().terminal()) {
            add(task.info().role(), task.info().resources().flatten());
        }
    }

    private void add(String role, Resources resources) {
        byRole.computeIfAbsent(Quota.owner(role), unused -> new ResourceSum())
                .add(resources.filter(resource -> resource.value() instanceof Value.Scalar));
    }

    /** The resources that count against the quota of a top-level role. */
    public Resources of(String role) {
        ResourceSum sum = byRole.get(role);
        return sum == null ? Resources.EMPTY : sum.total();
    }
}
