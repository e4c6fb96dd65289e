package io.slipway.master.view;

import io.slipway.allocator.Quota;
import io.slipway.master.tasks.Task;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * The resources that count against the quota of each role: those of its tasks, reserved or not, and its claims,
 * such as the disk of volumes. A role includes the
 * roles below it. Owner thread only.
 */
public final class Consumption {
    private final Map<String, ResourceSum> byRole = new HashMap<>();

    /** Returns the consumption in a snapshot. */
    public static Consumption of(MasterView view) {
        Consumption used = new Consumption();
        view.agents().forEach(agent -> used.addClaims(agent.info().resources()));
        view.frameworks().forEach(framework -> framework.charged().forEach(used::addTask));
        return used;
    }

    /** Adds the resources of a task, unless it has ended. */
    public void addTask(Task task) {
        if (!task.state().terminal()) {
            add(
                    task.info().role(),
                    task.info()
                            .resources()
                            .filter(one -> one.traits().claim() == null)
                            .flatten());
        }
    }

    /** Adds the claims among all resources of an agent. They count whether or not a task uses them. */
    public void addClaims(Resources total) {
        for (Resource resource : total) {
            Traits.Claim claim = resource.traits().claim();
            if (claim != null) {
                add(claim.role(), Resources.of(resource).flatten());
            }
        }
    }

    private void add(String role, Resources resources) {
        byRole.computeIfAbsent(Quota.owner(role), _ -> new ResourceSum())
                .add(resources.filter(resource -> resource.value() instanceof Value.Scalar));
    }

    /** The resources that count against the quota of a top-level role. */
    public Resources of(String role) {
        ResourceSum sum = byRole.get(role);
        return sum == null ? Resources.EMPTY : sum.total();
    }
}
