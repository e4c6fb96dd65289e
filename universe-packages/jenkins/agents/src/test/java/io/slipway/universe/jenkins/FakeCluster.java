package io.slipway.universe.jenkins;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.simulation.jenkins.FakeJenkins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A fake master with machines for one framework: offers, tasks of build agents, and failures of all of them. */
final class FakeCluster implements SchedulerGateway {
    private static final Duration OFFER_INTERVAL = Duration.ofSeconds(5);

    private final SimulatedTime time;
    private final RandomGenerator random;
    private final FakeJenkins jenkins;
    private final Map<String, Resources> machines = new LinkedHashMap<>();
    private final Map<String, Running> tasks = new LinkedHashMap<>();
    private final Map<OfferId, Offer> offers = new LinkedHashMap<>();
    private final Set<String> launched = new HashSet<>();
    final List<String> mistakes = new ArrayList<>();
    /** Returns an agent's credential, by agent and ticket. */
    BiFunction<String, String, CompletableFuture<Optional<String>>> pool =
            (agent, ticket) -> CompletableFuture.completedFuture(Optional.empty());
    /** Called by an agent when its build has started. */
    Function<String, CompletableFuture<Boolean>> onBuildStart = agent -> CompletableFuture.completedFuture(true);
    /** By name: controllers that tasks connect to instead of the first one. */
    final Map<String, FakeJenkins> others = new HashMap<>();
    /** How many of a thousand agents never connect. */
    int failingAgents;

    /** Whether agents cannot reach their controllers. */
    boolean cutOff;

    /** Why a policy refuses all tasks; empty if it does not. */
    String refusal = "";

    int refused;
    Call.PreemptionTerms terms = Call.PreemptionTerms.NONE;

    private @Nullable Connection connection;
    /** Whether the framework was removed. */
    private boolean isRemoved;

    private long lastOffer;
    private int lastMachine;

    private static final class Running {
        final TaskInfo info;
        TaskState state = TaskState.TASK_STAGING;

        Running(TaskInfo info) {
            this.info = info;
        }
    }

    FakeCluster(SimulatedTime time, RandomGenerator random, FakeJenkins jenkins) {
        this.time = time;
        this.random = random;
        this.jenkins = jenkins;
    }

    void machine(double cpus, double mem) {
        machines.put("machine-" + lastMachine++, Resources.of(cpus, mem, 100_000));
        offerAll();
    }

    int machines() {
        return machines.size();
    }

    /** A machine is lost with all its tasks. */
    void loseMachine() {
        String lost = machines.keySet().iterator().next();
        machines.remove(lost);
        offers.values().removeIf(offer -> offer.agentId().value().equals(lost));
        for (Running task : List.copyOf(tasks.values())) {
            if (task.info.agentId().value().equals(lost)) {
                end(task, TaskState.TASK_GONE);
            }
        }
    }

    /** A machine is drained: its tasks are notified, and it is no longer offered. */
    void drainMachine() {
        String drained = machines.keySet().iterator().next();
        machines.remove(drained);
        tasks.values().stream()
                .filter(task -> task.info.agentId().value().equals(drained) && connection != null)
                .forEach(task -> connection.send(new Event.Update(
                        TaskStatus.of(task.info.taskId(), task.state, TaskStatus.Source.SOURCE_MASTER, time.now())
                                .because(TaskStatus.Reason.REASON_AGENT_DRAINING, "Agent is draining"))));
    }

    /** Gives a task notice, or ends it without one. */
    void preempt(String name, boolean atOnce) {
        Running task = Objects.requireNonNull(atOnce ? tasks.remove(name) : tasks.get(name));
        if (atOnce) {
            controller(task).disconnect(name);
        }
        report(
                task.info,
                atOnce ? TaskState.TASK_KILLED : task.state,
                TaskStatus.Reason.REASON_CONTAINER_PREEMPTED,
                "Preempted for /web");
    }

    private void report(TaskInfo task, TaskState state, TaskStatus.Reason reason, String message) {
        Objects.requireNonNull(connection)
                .send(new Event.Update(TaskStatus.of(task.taskId(), state, TaskStatus.Source.SOURCE_MASTER, time.now())
                        .because(reason, message)));
    }

    /** An agent's process crashes. */
    void crashTask() {
        tasks.values().stream()
                .skip(tasks.isEmpty() ? 0 : random.nextInt(tasks.size()))
                .findFirst()
                .ifPresent(task -> end(task, TaskState.TASK_FAILED));
    }

    /** The framework's connection is lost. */
    void disconnect() {
        Connection present = connection;
        if (present != null) {
            connection = null;
            offers.clear();
            present.listener.onClosed("connection lost");
        }
    }

    /** The framework's process has exited. */
    void forget() {
        connection = null;
        offers.clear();
    }

    Set<String> tasks() {
        return new TreeSet<>(tasks.keySet());
    }

    long tasksOf(String template) {
        return tasks.values().stream()
                .filter(task -> task.info.labels().get("JENKINS_TEMPLATE").equals(template))
                .count();
    }

    boolean holdsOffers() {
        return !offers.isEmpty();
    }

    @Override
    public Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener listener) {
        Connection made = new Connection(listener, !suppressedRoles.isEmpty());
        connection = made;
        offers.clear();
        if (isRemoved) {
            if (framework.id() == null) {
                mistakes.add("subscribed again after its removal");
            }
            SimulatedTime.Event unused = time.after(Duration.ofMillis(3), () -> {
                listener.onEvent(new Event.Refused("Framework has been removed"));
                disconnect();
            });
            return made;
        }
        FrameworkId id = framework.id() == null ? new FrameworkId("framework-1") : framework.id();
        if (!id.value().equals("framework-1")) {
            mistakes.add("subscribed as " + id);
        }
        made.send(new Event.Subscribed(id, Duration.ofSeconds(15), "master-1"));
        offerAll();
        return made;
    }

    private final class Connection implements Subscription {
        private final Listener listener;
        private boolean suppressed;
        private long lastNanos;

        Connection(Listener listener, boolean suppressed) {
            this.listener = listener;
            this.suppressed = suppressed;
        }

        void send(Event event) {
            // Delayed, but in order, as on a real connection.
            lastNanos = Math.max(
                    lastNanos,
                    time.nanoTime() + Duration.ofMillis(1 + random.nextInt(5)).toNanos());
            SimulatedTime.Event unused = time.after(Duration.ofNanos(lastNanos - time.nanoTime()), () -> {
                if (connection == this) {
                    listener.onEvent(event);
                }
            });
        }

        @Override
        public void call(Call call) {
            SimulatedTime.Event unused = time.after(Duration.ofMillis(3), () -> {
                if (connection == this) {
                    handle(call);
                }
            });
        }

        @Override
        public void close() {
            connection = null;
        }

        private void handle(Call call) {
            if (call instanceof Call.Revive) {
                suppressed = false;
                offerAll();
            } else if (call instanceof Call.PreemptionTerms stated) {
                terms = stated;
            } else if (call instanceof Call.Suppress) {
                suppressed = true;
            } else if (call instanceof Call.Accept accept) {
                accept(accept);
            } else if (call instanceof Call.Decline decline) {
                decline.offerIds().forEach(offers::remove);
                offerLater();
            } else if (call instanceof Call.Kill kill) {
                Running task = tasks.get(kill.taskId().value());
                if (task == null) {
                    reconcile(kill.taskId());
                } else {
                    if (controller(task).hasWork(kill.taskId().value())) {
                        mistakes.add("killed " + kill.taskId().value() + ", which a build needs");
                    }
                    end(task, TaskState.TASK_KILLED);
                }
            } else if (call instanceof Call.Teardown) {
                List.copyOf(tasks.values()).forEach(task -> end(task, TaskState.TASK_KILLED));
                isRemoved = true;
                disconnect();
            } else if (call instanceof Call.Reconcile reconcile) {
                if (reconcile.tasks().isEmpty()) {
                    tasks.values().forEach(task -> report(task, task.state));
                }
                reconcile.tasks().forEach(task -> reconcile(task.taskId()));
            }
        }
    }

    private void reconcile(TaskId id) {
        Running task = tasks.get(id.value());
        if (task != null) {
            report(task, task.state);
        } else if (connection != null) {
            connection.send(new Event.Update(
                    TaskStatus.of(id, TaskState.TASK_UNKNOWN, TaskStatus.Source.SOURCE_MASTER, time.now())));
        }
    }

    private void offerLater() {
        SimulatedTime.Event unused = time.after(OFFER_INTERVAL, this::offerAll);
    }

    private void offerAll() {
        Connection present = connection;
        if (present == null || present.suppressed) {
            return;
        }
        List<Offer> made = new ArrayList<>();
        machines.forEach((name, whole) -> {
            Resources free = whole;
            for (Running task : tasks.values()) {
                free = task.info.agentId().value().equals(name) ? free.minus(task.info.resources()) : free;
            }
            boolean offered =
                    offers.values().stream().anyMatch(offer -> offer.hostname().equals(name));
            if (!offered && free.milli(Resources.CPUS) > 0 && free.milli(Resources.MEM) > 0) {
                OfferId id = new OfferId("offer-" + ++lastOffer);
                Offer offer = new Offer(
                        id,
                        new FrameworkId("framework-1"),
                        new AgentId(name),
                        name,
                        "jenkins",
                        free,
                        Attributes.parse("jdk:{17,21};build-images:yes"));
                offers.put(id, offer);
                made.add(offer);
            }
        });
        if (!made.isEmpty()) {
            present.send(new Event.Offers(made));
        }
    }

    private void accept(Call.Accept accept) {
        Offer offer = offers.remove(accept.offerIds().get(0));
        for (Call.Operation operation : accept.operations()) {
            for (TaskInfo task : ((Call.Operation.Launch) operation).tasks()) {
                if (offer == null || !machines.containsKey(offer.agentId().value())) {
                    reportLost(task);
                } else if (!refusal.isEmpty()) {
                    refused++;
                    report(task, TaskState.TASK_ERROR, TaskStatus.Reason.REASON_TASK_UNAUTHORIZED, refusal);
                } else {
                    launch(task);
                }
            }
        }
        offerLater();
    }

    private void reportLost(TaskInfo task) {
        if (connection != null) {
            connection.send(new Event.Update(
                    TaskStatus.of(task.taskId(), TaskState.TASK_DROPPED, TaskStatus.Source.SOURCE_MASTER, time.now())));
        }
    }

    private void launch(TaskInfo info) {
        String name = info.taskId().value();
        if (!launched.add(name)) {
            mistakes.add("task " + name + " was launched twice");
        }
        Running task = new Running(info);
        tasks.put(name, task);
        CommandInfo.Uri ticket = info.command().uris().get(1);
        String value = ticket.value().replaceFirst(".*ticket=", "");
        SimulatedTime.Event unused = time.after(
                Duration.ofMillis(50 + random.nextInt(200)),
                () -> pool.apply(name, value).whenComplete((credential, failure) -> {
                    if (failure != null || credential.isEmpty()) {
                        end(task, TaskState.TASK_FAILED);
                    } else {
                        run(task, credential.get());
                    }
                }));
    }

    private void run(Running task, String credential) {
        if (!tasks.containsValue(task)) {
            return;
        }
        task.state = TaskState.TASK_RUNNING;
        report(task, TaskState.TASK_RUNNING);
        if (random.nextInt(1000) >= failingAgents) {
            connectRepeatedly(task, credential, Duration.ofMillis(800 + random.nextInt(1500)));
        }
    }

    /** Like real agents, connects again until it succeeds, and after each lost connection. */
    private void connectRepeatedly(Running task, String credential, Duration pause) {
        SimulatedTime.Event unused = time.after(pause, () -> {
            if (tasks.containsValue(task)) {
                if (!cutOff) {
                    controller(task).connect(task.info.taskId().value(), credential, guard(task));
                }
                connectRepeatedly(task, credential, Duration.ofSeconds(10));
            }
        });
    }

    /** The build guard of an agent for one build, which retries until it gets a response. */
    private @Nullable Supplier<CompletableFuture<Boolean>> guard(Running task) {
        if (!String.valueOf(task.info.command().value()).contains("-javaagent:")) {
            return null;
        }
        return () -> {
            CompletableFuture<Boolean> answer = new CompletableFuture<>();
            SimulatedTime.Event unusedCall = time.after(Duration.ofMillis(1 + random.nextInt(20)), () -> {
                try {
                    onBuildStart.apply(task.info.taskId().value()).whenComplete((closed, failure) -> {
                        if (failure == null) {
                            answer.complete(closed);
                        } else {
                            answer.completeExceptionally(failure);
                        }
                    });
                } catch (RejectedExecutionException e) {
                    answer.completeExceptionally(e);
                }
            });
            SimulatedTime.Event unusedEnd = time.after(
                    Duration.ofSeconds(40), () -> answer.completeExceptionally(new TimeoutException("no response")));
            return answer;
        };
    }

    private FakeJenkins controller(Running task) {
        return others.getOrDefault(task.info.labels().get("JENKINS_CONTROLLER"), jenkins);
    }

    private void end(Running task, TaskState state) {
        String name = task.info.taskId().value();
        if (tasks.remove(name, task)) {
            controller(task).disconnect(name);
            report(task, state);
            offerLater();
        }
    }

    private void report(Running task, TaskState state) {
        if (connection != null) {
            TaskStatus status = TaskStatus.of(task.info.taskId(), state, TaskStatus.Source.SOURCE_AGENT, time.now());
            connection.send(new Event.Update(status.on(task.info.agentId()).withUuid(new UUID(1, random.nextLong()))));
        }
    }

    /** The number of tasks by template. */
    Map<String, Integer> counts() {
        Map<String, Integer> counts = new HashMap<>();
        tasks.values().forEach(task -> counts.merge(task.info.labels().get("JENKINS_TEMPLATE"), 1, Integer::sum));
        return counts;
    }
}
