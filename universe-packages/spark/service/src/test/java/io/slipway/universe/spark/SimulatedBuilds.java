package io.slipway.universe.spark;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.simulation.SimulatedTask;
import io.slipway.simulation.World;
import io.slipway.universe.framework.Framework;
import io.slipway.universe.framework.PendingTask;
import io.slipway.universe.framework.Size;
import io.slipway.universe.framework.TaskReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Build agents that end after one build, on the loop of offers that the packages use. */
final class SimulatedBuilds implements Framework.Owner {
    private final World world;
    private final Framework framework;
    private final Size size;
    private final Duration shortest;
    private final Duration longest;
    private final Map<String, PendingTask> queue = new LinkedHashMap<>();
    private final Set<String> running = new LinkedHashSet<>();
    private int backlog;
    private int made;

    /** @param role of the framework; builds take from {@code shortest} to {@code longest} */
    SimulatedBuilds(World world, String role, Size size, Duration shortest, Duration longest) {
        this.world = world;
        this.size = size;
        this.shortest = shortest;
        this.longest = longest;
        SimulatedLoop loop = world.time().newLoop(role);
        framework = new Framework(
                world.network().newConnections(),
                loop,
                world.ids(),
                this,
                Framework.describe(null, role, role, "host", "/" + role));
        loop.execute(framework::start);
        var unused = loop.every(Duration.ofSeconds(1), this::fill);
    }

    /** Sets how many builds run or wait at any time. */
    void want(int builds) {
        backlog = builds;
    }

    int running() {
        return running.size();
    }

    private void fill() {
        boolean isNew = false;
        while (queue.size() + running.size() < backlog) {
            String name = "build-" + ++made;
            queue.put(name, new PendingTask(name, size, Map.of(), null));
            isNew = true;
        }
        while (!queue.isEmpty() && queue.size() + running.size() > backlog) {
            queue.remove(queue.keySet().iterator().next());
        }
        if (isNew) {
            framework.pendingAdded();
        } else {
            framework.pendingChanged();
        }
    }

    @Override
    public void subscribed(FrameworkId id) {}

    @Override
    public List<PendingTask> pending() {
        return List.copyOf(queue.values());
    }

    @Override
    public List<TaskInfo> launch(Offer offer, List<Framework.Launch> launches) {
        List<TaskInfo> tasks = new ArrayList<>();
        for (Framework.Launch launch : launches) {
            String name = launch.task().key();
            queue.remove(name);
            running.add(name);
            long life = world.faults()
                    .between(shortest.toMillis(), longest.toMillis())
                    .toMillis();
            tasks.add(new TaskInfo(
                    name,
                    new TaskId(name),
                    offer.agentId(),
                    launch.resources(),
                    new CommandInfo(List.of(), Map.of(), true, "build", List.of(), null),
                    List.of(),
                    null,
                    null,
                    null,
                    Map.of(SimulatedTask.LIFETIME_LABEL, String.valueOf(life)),
                    offer.role()));
        }
        return tasks;
    }

    @Override
    public List<String> tasks() {
        return List.copyOf(running);
    }

    @Override
    public void task(TaskReport report) {
        if (report.state() == TaskReport.State.ENDED) {
            running.remove(report.task());
        }
    }
}
