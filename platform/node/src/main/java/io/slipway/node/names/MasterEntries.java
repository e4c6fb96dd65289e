package io.slipway.node.names;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Labels;
import io.slipway.dns.names.Zone;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.Change;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes what the leading master knows into a directory. Its state is guarded by the directory's lock. */
final class MasterEntries implements Change.Listener {
    /** A task with a wide range of ports would get as many SRV records. */
    private static final int PORTS_MAX = 100;

    private final Directory directory;
    private final Clock clock;
    private final Inherited inherited = new Inherited();
    private final Map<FrameworkId, String> frameworks = new HashMap<>();

    private boolean subscribed;
    private volatile boolean closed;

    MasterEntries(Directory directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    @Override
    public boolean onChange(Change change) {
        directory.change(zone -> changed(zone, change));
        return true;
    }

    @Override
    public void onClosed() {
        closed = true;
    }

    /** Whether the master has stopped leading. */
    boolean isClosed() {
        return closed;
    }

    /** To be called several times a second. */
    void tick() {
        directory.change(zone -> {
            if (subscribed && inherited.isEmpty()) {
                directory.markComplete();
            }
            return inherited.expire(zone, clock.nanoTime());
        });
    }

    private Zone changed(Zone zone, Change change) {
        if (change instanceof Change.TaskUpdated updated) {
            return task(backend(zone, updated.task()), updated.task());
        } else if (change instanceof Change.TaskAdded added) {
            return task(backend(zone, added.task()), added.task());
        } else if (change instanceof Change.AgentAdded added) {
            inherited.registered(added.agent().id().value(), clock.nanoTime());
            return agent(zone, added.agent());
        } else if (change instanceof Change.AgentRemoved removed) {
            return zone.without(Entry.Agent.key(removed.id().value()));
        } else if (change instanceof Change.FrameworkChanged changed) {
            return framework(zone, changed.framework());
        } else if (change instanceof Change.FrameworkRemoved removed) {
            FrameworkId id = Objects.requireNonNull(removed.info().id());
            frameworks.remove(id);
            return zone.without(Entry.Framework.key(id.value()));
        }
        return change instanceof Change.Subscribed first ? all(zone, first.state()) : zone;
    }

    private Zone all(Zone before, MasterView view) {
        Zone zone = Zone.EMPTY;
        for (Entry kept : Stream.<Entry>concat(before.masters().stream(), before.hosts().stream())
                .toList()) {
            zone = zone.with(kept);
        }
        for (AgentView agent : view.agents()) {
            zone = agent(zone, agent);
        }
        for (FrameworkView framework : view.frameworks()) {
            zone = framework(zone, framework);
            for (Task task : framework.tasks()) {
                zone = task(backend(zone, task), task);
            }
        }
        subscribed = true;
        return inherited.take(
                zone,
                before,
                view.awaited().keySet().stream().map(AgentId::value).collect(Collectors.toSet()),
                clock.nanoTime());
    }

    private static Zone agent(Zone zone, AgentView agent) {
        return zone.with(new Entry.Agent(
                agent.id().value(), agent.info().hostname(), agent.info().port()));
    }

    private Zone framework(Zone zone, FrameworkView framework) {
        String name = Labels.framework(framework.info().name());
        frameworks.put(framework.id(), name);
        return zone.with(new Entry.Framework(
                framework.id().value(), name, framework.info().hostname()));
    }

    private Zone backend(Zone zone, Task task) {
        String frameworkId = task.frameworkId().value();
        String key = Entry.Backend.key(frameworkId, task.id().value());
        inherited.confirm(task.agentId().value(), key);
        return Optional.ofNullable(frameworks.get(task.frameworkId()))
                .flatMap(framework -> TaskLabels.backend(
                        task.info(), task.state(), frameworkId, framework, hostPorts(task), health(task)))
                .map(zone::with)
                .orElseGet(() -> zone.without(key));
    }

    private Zone task(Zone zone, Task task) {
        String key = Entry.Task.key(task.frameworkId().value(), task.id().value());
        inherited.confirm(task.agentId().value(), key);
        String framework = frameworks.get(task.frameworkId());
        if (framework == null || task.state() != TaskState.TASK_RUNNING || Boolean.FALSE.equals(health(task))) {
            return zone.without(key);
        }
        DiscoveryInfo discovery = task.info().discovery();
        return zone.with(new Entry.Task(
                task.frameworkId().value(),
                task.id().value(),
                framework,
                discovery == null || discovery.name().isEmpty() ? task.info().name() : discovery.name(),
                task.agentId().value(),
                discovery == null ? null : announced(discovery),
                hostPorts(task)));
    }

    private static @Nullable Boolean health(Task task) {
        Boolean last = null;
        for (TaskStatus status : task.statuses()) {
            last = status.healthy() == null ? last : status.healthy();
        }
        return last;
    }

    /** Names lead to agents, where a port that only a container has cannot be reached. */
    private static List<Entry.Port> announced(DiscoveryInfo discovery) {
        return discovery.ports().stream()
                .filter(port -> !"container".equals(port.labels().get("network-scope")))
                .map(port -> new Entry.Port(port.number(), port.name(), port.protocol()))
                .toList();
    }

    private static List<Integer> hostPorts(Task task) {
        return task.info().resources().ranges(Resources.PORTS).ranges().stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.begin(), range.end()))
                .limit(PORTS_MAX)
                .mapToObj(port -> (int) port)
                .toList();
    }
}
