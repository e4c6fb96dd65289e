package io.slipway.topology.names;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Labels;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.Change;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Clock;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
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

    /**
     * The master knows that a task runs before the scheduler says whether it stands by. A task waits so long for that;
     * some never become endpoints, such as paused ones.
     */
    static final Duration VERDICT = Duration.ofSeconds(3);

    private final Directory directory;
    private final Clock clock;
    private final Inherited inherited = new Inherited();
    private final Map<FrameworkId, String> frameworks = new HashMap<>();

    private final Listings listings;

    /** When the tasks that wait for the scheduler get their names anyway, by their keys; the earliest first. */
    private final Map<String, Long> undecided = new LinkedHashMap<>();

    private boolean subscribed;
    private volatile boolean closed;

    MasterEntries(Directory directory, EndpointFeed feed, Clock clock) {
        this.listings = new Listings(feed);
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
            return listOverdue(inherited.expire(zone, clock.nanoTime()));
        });
    }

    /** Takes over what has changed in the scheduler's endpoints. By one thread at a time. */
    void readEndpoints() {
        List<String> changed = listings.update();
        directory.change(zone -> closed ? zone : relisted(zone, changed));
    }

    private Zone relisted(Zone before, List<String> taskIds) {
        Zone zone = before;
        for (Map.Entry<FrameworkId, String> framework : frameworks.entrySet()) {
            for (String id : framework.getValue().equals(TaskLabels.MARATHON) ? taskIds : List.<String>of()) {
                String key = Entry.Task.key(framework.getKey().value(), id);
                undecided.remove(key);
                if (zone.entries().get(key) instanceof Entry.Task task) {
                    zone = zone.with(task.with(listings.of(id).orElse(task.listed())));
                }
            }
        }
        return zone;
    }

    private Zone listOverdue(Zone before) {
        Zone zone = before;
        long now = clock.nanoTime();
        for (var waiting = undecided.entrySet().iterator(); waiting.hasNext(); ) {
            Map.Entry<String, Long> first = waiting.next();
            if (now - first.getValue() < 0) {
                break;
            }
            if (zone.entries().get(first.getKey()) instanceof Entry.Task task) {
                zone = zone.with(task.with(listings.of(task.id()).orElse(Entry.Listed.ALWAYS)));
            }
            waiting.remove();
        }
        return zone;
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
        zone = inherited.take(
                zone,
                before,
                view.awaited().keySet().stream().map(AgentId::value).collect(Collectors.toSet()),
                clock.nanoTime());
        return relisted(zone, zone.tasks().stream().map(Entry.Task::id).toList());
    }

    private static Zone agent(Zone zone, AgentView agent) {
        return zone.with(new Entry.Agent(
                agent.id().value(), agent.info().hostname(), agent.info().port()));
    }

    private Zone framework(Zone zone, FrameworkView framework) {
        String name = Labels.framework(framework.info().name());
        frameworks.put(framework.id(), name);
        return zone.with(new Entry.Framework(
                framework.id().value(), name, framework.info().hostname(), port(framework.info())));
    }

    /** Schedulers have no address of their own in the v1 API, but most name their web page. 0 if it is elsewhere. */
    private static int port(FrameworkInfo info) {
        try {
            URL page = new URI(info.webuiUrl()).toURL();
            int port = page.getPort() < 0 ? page.getDefaultPort() : page.getPort();
            boolean own = page.getHost().replaceAll("[\\[\\]]", "").equalsIgnoreCase(info.hostname());
            return own && port > 0 && port <= Character.MAX_VALUE ? port : 0;
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
            return 0;
        }
    }

    private Zone backend(Zone zone, Task task) {
        String frameworkId = task.frameworkId().value();
        String key = Entry.Backend.key(frameworkId, task.id().value());
        inherited.confirm(task.agentId().value(), key);
        return Optional.ofNullable(frameworks.get(task.frameworkId()))
                .flatMap(framework -> TaskLabels.backend(
                        task.info(),
                        task.state(),
                        frameworkId,
                        framework,
                        hostPorts(task),
                        health(task),
                        task.address()))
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
                        discovery == null || discovery.name().isEmpty()
                                ? task.info().name()
                                : discovery.name(),
                        task.agentId().value(),
                        discovery == null ? null : announced(discovery),
                        hostPorts(task))
                .in(ownAddress(task))
                .with(framework.equals(TaskLabels.MARATHON) ? listed(zone, key, task) : Entry.Listed.ALWAYS));
    }

    /** A task of a pod has the mappings of the whole pod. */
    private static Optional<Entry.OwnAddress> ownAddress(Task task) {
        return Optional.of(task.address())
                .filter(Cidr::isAddress)
                .map(address -> new Entry.OwnAddress(
                        address,
                        Stream.ofNullable(task.info().container())
                                .flatMap(container -> container.portMappings().stream())
                                .anyMatch(mapping -> mapping.hostPort() > 0)));
    }

    private Entry.Listed listed(Zone zone, String key, Task task) {
        Optional<Entry.Listed> decided = listings.of(task.id().value());
        if (decided.isPresent()) {
            return decided.get();
        } else if (zone.entries().get(key) instanceof Entry.Task known) {
            return known.listed();
        } else if (subscribed && listings.expects(task.id())) {
            undecided.putIfAbsent(key, clock.nanoTime() + VERDICT.toNanos());
            return Entry.Listed.NEVER;
        }
        return Entry.Listed.ALWAYS;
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
