package io.slipway.simulation;

import io.slipway.agent.restart.MasterContact;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent with simulated containers. It implements the real protocol: sessions with backoff, checkpointed tasks that
 * survive its process, and status updates in order that are repeated until acknowledged.
 */
public final class SimulatedAgent {
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(75);
    private static final Duration MIN_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    private final SimulatedTime time;
    private final Faults faults;
    private final Ids ids;
    private final TaskHistory history;
    private final Network.ClientConnections connections;
    private final Map<TaskKey, SimulatedTask> tasks = new LinkedHashMap<>();
    private final Map<FrameworkId, FrameworkInfo> frameworks = new LinkedHashMap<>();
    private final List<String> destroyedVolumes = new ArrayList<>();
    private AgentInfo info;
    private Resources total;
    private double crashChance;
    private Consumer<TaskInfo> launchCheck = task -> {};
    private @Nullable SimulatedLoop loop;
    private AgentGateway.@Nullable Session session;
    private EventLoop.@Nullable Timer watchdog;
    private boolean registered;
    private long generation;
    private int starts;
    private Duration backoff = MIN_BACKOFF;
    private Duration spread = Duration.ZERO;
    private boolean rebooted;
    private final MasterContact contact;
    private BiPredicate<FrameworkInfo, TaskInfo> restartable = (framework, task) -> false;
    private @Nullable SimulatedLending lending;

    private record TaskKey(FrameworkId framework, TaskId task) {}

    SimulatedAgent(
            World world,
            Network.ClientConnections connections,
            String hostname,
            String resources,
            Attributes attributes) {
        this.time = world.time();
        this.faults = world.faults();
        this.contact = new MasterContact(time, this::confirm);
        this.ids = world.ids();
        this.history = world.history();
        this.connections = connections;
        this.total = Resources.parse(resources);
        this.info = new AgentInfo(null, hostname, 5051, total, attributes, Build.VERSION);
    }

    /** Its connections to the master. */
    public Network.ClientConnections connections() {
        return connections;
    }

    /** The probability that a task fails soon after its start. */
    public void setCrashChance(double chance) {
        crashChance = chance;
    }

    /** From now on it restarts these of its new tasks while it has no master, with the real {@link Restarter}. */
    void restartAlone(BiPredicate<FrameworkInfo, TaskInfo> rule) {
        restartable = rule;
    }

    /** Calls this with each task that it is told to run. */
    void checkLaunches(Consumer<TaskInfo> check) {
        launchCheck = check;
    }

    private void confirm(Runnable then) {
        long mine = generation;
        Objects.requireNonNull(session).confirm(() -> post(mine, then));
    }

    /** From now on it measures its tasks in this period, lends what they leave idle, and evicts. Call it once. */
    public SimulatedLending lend(SimulatedLending.Load load, Duration period) {
        SimulatedLending started = new SimulatedLending(total, load, period, time.nanoTime());
        lending = started;
        startMeasuring();
        return started;
    }

    private void startMeasuring() {
        if (lending != null && loop != null) {
            lending.restarted();
            EventLoop.Timer _ = loop.every(lending.period(), this::measure);
        }
    }

    private void measure() {
        Map<SimulatedTask, FrameworkId> alive = new LinkedHashMap<>();
        tasks.forEach((key, task) -> {
            if (task.isAlive()) {
                alive.put(task, key.framework);
            }
        });
        Objects.requireNonNull(lending).measure(alive, time.nanoTime(), this::send);
    }

    /** Starts the agent's process. */
    public void start() {
        if (loop == null) {
            loop = time.newLoop("agent " + info.hostname());
            starts++;
            contact.disconnected();
            backoff = MIN_BACKOFF;
            for (SimulatedTask task : tasks.values()) {
                if (rebooted) {
                    task.rebooted(loop);
                } else {
                    task.recovered(loop);
                }
            }
            rebooted = false;
            startMeasuring();
            open();
        }
    }

    /** The agent's process crashes. Its tasks keep running. */
    public void crash() {
        if (loop != null) {
            loop.crash();
            loop = null;
            generation++;
            registered = false;
            session = null;
            connections.crashed();
        }
    }

    /** The machine loses power: the agent and all tasks end. The data on the disk is kept. */
    public void losePower() {
        crash();
        tasks.values().forEach(SimulatedTask::powerLost);
        rebooted = true;
    }

    /** The agent's process restarts with another address. Its tasks keep running. */
    public void moveTo(String hostname) {
        crash();
        info = new AgentInfo(info.id(), hostname, info.port(), info.resources(), info.attributes(), info.version());
        start();
    }

    /** How often its process has started. */
    int starts() {
        return starts;
    }

    /** The volumes whose data it was told to delete. */
    List<String> destroyedVolumes() {
        return destroyedVolumes;
    }

    /** Its id; null before its first registration and after it was marked as gone. */
    public @Nullable AgentId id() {
        return info.id();
    }

    public String hostname() {
        return info.hostname();
    }

    public boolean isRegistered() {
        return registered;
    }

    public boolean isUp() {
        return loop != null;
    }

    /** The resources of running processes on this machine. */
    public Resources used() {
        return tasks.values().stream()
                .filter(SimulatedTask::isAlive)
                .map(task -> task.info().resources().map(Resource::asConfigured))
                .reduce(Resources.EMPTY, Resources::plus);
    }

    /** The resources of a role's running processes on this machine. */
    public Resources used(String role) {
        return tasks.values().stream()
                .filter(task -> task.isAlive() && task.info().role().equals(role))
                .map(task -> task.info().resources().map(Resource::asConfigured))
                .reduce(Resources.EMPTY, Resources::plus);
    }

    public Resources total() {
        return total;
    }

    /** Sets its real resources, different from the reported ones, to test the checks. */
    void has(Resources truly) {
        total = truly;
    }

    /** All tasks that it knows. */
    Stream<SimulatedTask> tasks() {
        return tasks.values().stream();
    }

    /** The tasks with running processes. */
    public List<TaskId> alive() {
        return tasks.values().stream()
                .filter(SimulatedTask::isAlive)
                .map(task -> task.info().taskId())
                .toList();
    }

    /** The tasks of one framework with running processes. */
    public List<TaskId> alive(FrameworkId framework) {
        return tasks.entrySet().stream()
                .filter(entry -> entry.getKey().framework.equals(framework)
                        && entry.getValue().isAlive())
                .map(entry -> entry.getKey().task)
                .toList();
    }

    /** Whether all status updates were acknowledged. */
    public boolean isQuiet() {
        return tasks.values().stream().noneMatch(SimulatedTask::hasReports);
    }

    /** Describes its state and tasks. */
    String describe() {
        StringBuilder text =
                new StringBuilder(info.hostname() + (loop == null ? " down" : registered ? " registered" : " alone"));
        tasks.values().forEach(task -> text.append("\n  ").append(task.describe()));
        return text.toString();
    }

    @Override
    public String toString() {
        return info.hostname();
    }

    private void open() {
        long mine = ++generation;
        registered = false;
        schedule(Duration.ofSeconds(30), () -> close());
        session = connections.open(new AgentGateway.Listener() {
            @Override
            public void onMessage(ToAgent message) {
                post(mine, () -> handle(message));
            }

            @Override
            public void onClosed(String reason) {
                post(mine, () -> close());
            }
        });
        List<FromAgent.RunningTask> running = new ArrayList<>();
        tasks.forEach((key, task) -> running.add(new FromAgent.RunningTask(key.framework, task.info(), task.latest())));
        session.send(new FromAgent.Register(info, running, List.copyOf(frameworks.values())));
    }

    private void close() {
        generation++;
        boolean was = registered;
        registered = false;
        if (session != null) {
            session.close();
            session = null;
        }
        Duration pause = backoff.multipliedBy(500 + faults.below(501)).dividedBy(1000);
        if (was) {
            contact.disconnected();
            pause = pause.plus(spread.multipliedBy(faults.below(1001)).dividedBy(1000));
        }
        schedule(pause, this::open);
        backoff = backoff.multipliedBy(2).compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : backoff.multipliedBy(2);
    }

    private void post(long mine, Runnable action) {
        SimulatedLoop present = loop;
        if (present != null) {
            present.execute(() -> {
                if (mine == generation) {
                    action.run();
                }
            });
        }
    }

    private void schedule(Duration delay, Runnable action) {
        if (watchdog != null) {
            watchdog.cancel();
        }
        watchdog = Objects.requireNonNull(loop).schedule(delay, action);
    }

    private void handle(ToAgent message) {
        if (message instanceof ToAgent.Registered given) {
            info = info.withId(given.agentId());
            registered = true;
            history.registered(time.nanoTime());
            backoff = MIN_BACKOFF;
            schedule(PING_TIMEOUT, this::close);
            tasks.values().forEach(SimulatedTask::sendNow);
            contact.connected();
            tasks.values().forEach(SimulatedTask::release);
            if (lending != null) {
                lending.connected();
                measure();
            }
        } else if (message instanceof ToAgent.Refused) {
            backoff = MAX_BACKOFF;
            close();
        } else if (message instanceof ToAgent.Gone) {
            tasks.forEach((key, task) -> history.endedWithAgent(key.framework, key.task, task.isAlive()));
            tasks.values().forEach(SimulatedTask::forget);
            tasks.clear();
            info = info.withoutId();
            if (registered) {
                crash(); // it stays out until it is started again
            } else {
                close();
            }
        } else if (message instanceof ToAgent.Spread spreadMessage) {
            spread = spreadMessage.window();
        } else if (message instanceof ToAgent.Ping) {
            schedule(PING_TIMEOUT, this::close);
            send(new FromAgent.Pong());
        } else if (message instanceof ToAgent.Run run) {
            run(run);
        } else if (message instanceof ToAgent.DestroyVolumes destroy) {
            destroyedVolumes.addAll(destroy.persistenceIds());
        } else if (message instanceof ToAgent.Kill kill) {
            kill(kill);
        } else if (message instanceof ToAgent.Acknowledge acknowledge) {
            TaskKey key = new TaskKey(acknowledge.frameworkId(), acknowledge.taskId());
            SimulatedTask task = tasks.get(key);
            if (task != null && task.acknowledged(acknowledge.uuid())) {
                tasks.remove(key);
            }
        } else if (message instanceof ToAgent.ShutdownFramework shutdown) {
            tasks.entrySet().removeIf(entry -> {
                boolean ended = entry.getKey().framework.equals(shutdown.frameworkId());
                if (ended) {
                    history.endedWithFramework(
                            entry.getKey().task, entry.getValue().isAlive());
                    entry.getValue().forget();
                }
                return ended;
            });
        }
    }

    private void run(ToAgent.Run run) {
        launchCheck.accept(run.task());
        FrameworkId framework = Objects.requireNonNull(run.framework().id());
        TaskKey key = new TaskKey(framework, run.task().taskId());
        if (tasks.containsKey(key)) {
            return;
        }
        frameworks.put(framework, run.framework());
        AgentId id = Objects.requireNonNull(info.id());
        history.started(framework, run.task().taskId(), id);
        SimulatedTask task = new SimulatedTask(
                time,
                faults,
                ids,
                run.task(),
                id,
                history.observer(framework, run.task().taskId()),
                update(framework, run.task().group()));
        tasks.put(key, task);
        if (restartable.test(run.framework(), run.task())) {
            task.restartWithout(contact);
        }
        if (!total().contains(Revocable.ordinary(used()))) {
            throw new AssertionError(this + " has [" + total() + "], its tasks use [" + used() + "]");
        }
        task.start(Objects.requireNonNull(loop), faults.chance(crashChance));
    }

    /** A task of a group that fails or is killed takes the others with it. */
    private SimulatedTask.Outlet update(FrameworkId framework, @Nullable TaskGroup group) {
        return (status, latest) -> {
            send(new FromAgent.Update(framework, status, latest));
            if (group != null && latest.terminal() && latest != TaskState.TASK_FINISHED) {
                tasks().filter(other -> group.equals(other.info().group())).forEach(SimulatedTask::kill);
            }
        };
    }

    private void kill(ToAgent.Kill kill) {
        SimulatedTask task = tasks.get(new TaskKey(kill.frameworkId(), kill.taskId()));
        if (task != null) {
            task.kill();
            return;
        }
        TaskStatus gone = TaskStatus.of(kill.taskId(), TaskState.TASK_GONE, TaskStatus.Source.SOURCE_AGENT, time.now())
                .because(TaskStatus.Reason.REASON_TASK_UNKNOWN, "this agent has no such task")
                .on(info.id());
        send(new FromAgent.Update(kill.frameworkId(), gone, TaskState.TASK_GONE));
    }

    private void send(FromAgent message) {
        if (registered && session != null) {
            session.send(message);
        }
    }
}
