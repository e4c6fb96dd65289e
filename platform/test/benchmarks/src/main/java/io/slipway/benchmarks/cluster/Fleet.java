package io.slipway.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Many simulated agents on one thread. They register, report the tasks they are sent as running, and reconnect when
 * their session ends, with the same delays as a real agent.
 */
final class Fleet implements AutoCloseable {
    private static final Duration FIRST_WAIT = Duration.ofMillis(250);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
    private static final int MAILBOX = 8_000_000;
    /** How many reports an agent sends before the first is acknowledged. A real agent sends one at a time. */
    private static final int UNDER_WAY_MAX = 4;

    private final ThreadEventLoop loop = new ThreadEventLoop("fleet", Clock.system(), MAILBOX);
    private final Random random = new Random(1);
    private final Ids ids = new Ids(random);
    private final List<AgentGateway> masters = new CopyOnWriteArrayList<>();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicInteger registered = new AtomicInteger();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    private volatile boolean addresses;
    private @Nullable HttpServer health;

    /** On the loop. */
    private final List<Agent> all = new ArrayList<>();

    /** Events from masters that are not processed yet. Guarded by itself. */
    private final List<Runnable> events = new ArrayList<>();

    /** Processes {@code event} on the loop, in batches. */
    private void enqueue(Runnable event) {
        synchronized (events) {
            events.add(event);
            if (events.size() == 1) {
                loop.execute(this::takeIn);
            }
        }
    }

    private void takeIn() {
        List<Runnable> batch;
        synchronized (events) {
            batch = List.copyOf(events);
            events.clear();
        }
        batch.forEach(Runnable::run);
    }

    /** The masters that agents try in turn. More can be added later. */
    void reaches(AgentGateway master) {
        masters.add(master);
    }

    /** Lets each later task have an address on the container network. */
    void giveAddresses() {
        addresses = true;
    }

    /** Answers at the agents' addresses, without which a real master gives them no tasks. Needs in-own-network. */
    void answerHealthChecks(int agents) {
        Set<String> hosts = IntStream.range(0, agents).mapToObj(Fleet::host).collect(Collectors.toSet());
        health = HttpServer.start(
                HttpServerConfig.on("0.0.0.0", 5051, hosts),
                request -> CompletableFuture.completedFuture(HttpResponse.json(200, "{\"units\":[]}".getBytes(UTF_8))));
    }

    private static String host(int number) {
        return "10.0." + number / 250 + "." + number % 250;
    }

    /** Starts agents. */
    void start(int agents, String resources) {
        Resources each = Resources.parse(resources);
        for (int i = 0; i < agents; i++) {
            Agent agent = new Agent(new AgentInfo(null, host(i), 5051, each, Attributes.NONE, Build.VERSION));
            loop.execute(() -> all.add(agent));
            loop.execute(agent::open);
        }
    }

    /** Reports a result of the health check of the tasks with matching ids. */
    void health(Predicate<String> tasks, boolean healthy) {
        loop.execute(() -> all.forEach(agent -> agent.health(tasks, healthy)));
    }

    /** The number of sessions started so far. */
    int registrations() {
        return registrations.get();
    }

    /** The number of agents with a session. */
    int registered() {
        return registered.get();
    }

    /** The number of tasks started so far. */
    int started() {
        return started.get();
    }

    /** The number of tasks killed so far. */
    int ended() {
        return ended.get();
    }

    @Override
    public void close() {
        loop.close();
        if (health != null) {
            health.close();
        }
    }

    /** A simulated agent. Runs on the fleet's loop. */
    private final class Agent {
        private final List<FromAgent.RunningTask> tasks = new ArrayList<>();
        private final Map<FrameworkId, FrameworkInfo> frameworks = new LinkedHashMap<>();
        private AgentInfo info;
        private AgentGateway.@Nullable Session session;
        private Duration wait = FIRST_WAIT;
        private Duration spread = Duration.ZERO;
        private boolean in;
        private int next;
        private int tried;
        private long generation;
        /** Reports that wait until earlier ones are acknowledged. */
        private final ArrayDeque<FromAgent.Update> waiting = new ArrayDeque<>();

        private int underWay;

        Agent(AgentInfo info) {
            this.info = info;
        }

        void open() {
            long mine = ++generation;
            AgentGateway master = masters.get(next++ % masters.size());
            session = master.open(new AgentGateway.Listener() {
                @Override
                public void onMessage(ToAgent message) {
                    enqueue(() -> {
                        if (mine == generation) {
                            received(message);
                        }
                    });
                }

                @Override
                public void onClosed(String reason) {
                    enqueue(() -> {
                        if (mine == generation) {
                            closed();
                        }
                    });
                }
            });
            session.send(new FromAgent.Register(info, List.copyOf(tasks), List.copyOf(frameworks.values())));
        }

        /** Tries all masters in turn before it waits, as a real agent does. */
        private void closed() {
            generation++;
            session = null;
            if (!in && ++tried < masters.size()) {
                open();
                return;
            }
            tried = 0;
            Duration pause = wait.multipliedBy(500 + random.nextInt(501)).dividedBy(1000);
            if (in) {
                registered.decrementAndGet();
                in = false;
                pause = pause.plus(spread.multipliedBy(random.nextInt(1001)).dividedBy(1000));
            } else {
                wait = wait.multipliedBy(2).compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait.multipliedBy(2);
            }
            var _ = loop.schedule(pause, this::open);
        }

        private void received(ToAgent message) {
            if (message instanceof ToAgent.Registered given) {
                info = info.withId(given.agentId());
                in = true;
                tried = 0;
                wait = FIRST_WAIT;
                underWay = 0;
                report();
                registrations.incrementAndGet();
                registered.incrementAndGet();
            } else if (message instanceof ToAgent.Spread spreadMessage) {
                spread = spreadMessage.window();
            } else if (message instanceof ToAgent.Ping) {
                send(new FromAgent.Pong());
            } else if (message instanceof ToAgent.Run run) {
                run(run);
            } else if (message instanceof ToAgent.Acknowledge) {
                underWay = Math.max(0, underWay - 1);
                report();
            } else if (message instanceof ToAgent.Kill kill) {
                kill(kill);
            } else if (message instanceof ToAgent.ShutdownFramework) {
                ended.incrementAndGet();
            } else if (message instanceof ToAgent.Refused || message instanceof ToAgent.Gone) {
                throw new IllegalStateException("an agent was refused: " + message);
            }
        }

        private void run(ToAgent.Run run) {
            FrameworkId framework = Objects.requireNonNull(run.framework().id());
            frameworks.put(framework, run.framework());
            AgentId id = Objects.requireNonNull(info.id());
            TaskStatus status = TaskStatus.of(
                            run.task().taskId(),
                            TaskState.TASK_RUNNING,
                            TaskStatus.Source.SOURCE_EXECUTOR,
                            loop.clock().now())
                    .withUuid(ids.uuid())
                    .on(id);
            if (addresses) {
                int number = all.indexOf(this);
                String address = "10." + (200 + number / 256) + "." + number % 256 + "." + (2 + tasks.size());
                status = status.with(
                        status.checks(),
                        new TaskStatus.Attached(null, Bytes.NONE, Map.of(TaskNetworks.ADDRESS_LABEL, address)));
            }
            tasks.add(new FromAgent.RunningTask(framework, run.task(), status));
            started.incrementAndGet();
            waiting.add(new FromAgent.Update(framework, status, TaskState.TASK_RUNNING));
            report();
        }

        void health(Predicate<String> which, boolean healthy) {
            for (FromAgent.RunningTask task : tasks) {
                if (which.test(task.task().taskId().value())) {
                    TaskStatus status = new TaskStatus(
                                    task.task().taskId(),
                                    TaskState.TASK_RUNNING,
                                    TaskStatus.Source.SOURCE_EXECUTOR,
                                    TaskStatus.Reason.REASON_TASK_HEALTH_CHECK_STATUS_UPDATED,
                                    "",
                                    info.id(),
                                    loop.clock().now(),
                                    ids.uuid(),
                                    healthy,
                                    new HealthReport(healthy, healthy ? 0 : 1, null, null, null, null),
                                    null,
                                    null)
                            .with(CheckResults.NONE, task.latest().attached());
                    waiting.add(new FromAgent.Update(task.frameworkId(), status, TaskState.TASK_RUNNING));
                }
            }
            report();
        }

        private void kill(ToAgent.Kill kill) {
            ended.incrementAndGet();
            if (tasks.removeIf(task -> task.task().taskId().equals(kill.taskId()))) {
                TaskStatus status = TaskStatus.of(
                                kill.taskId(),
                                TaskState.TASK_KILLED,
                                TaskStatus.Source.SOURCE_EXECUTOR,
                                loop.clock().now())
                        .withUuid(ids.uuid())
                        .on(Objects.requireNonNull(info.id()));
                waiting.add(new FromAgent.Update(kill.frameworkId(), status, TaskState.TASK_KILLED));
                report();
            }
        }

        /** Reports are not sent again after a session ended: the next registration contains the task. */
        private void report() {
            while (session != null && underWay < UNDER_WAY_MAX && !waiting.isEmpty()) {
                underWay++;
                send(waiting.remove());
            }
        }

        private void send(FromAgent message) {
            if (session != null) {
                session.send(message);
            }
        }
    }
}
