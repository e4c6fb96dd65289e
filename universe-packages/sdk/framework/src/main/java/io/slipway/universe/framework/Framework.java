package io.slipway.universe.framework;

import io.slipway.framework.MasterConnection;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service as a framework of the cluster. It needs offers only while tasks wait. Otherwise its role is suppressed,
 * and one REVIVE brings new offers at once. After each subscription and every {@link #RECONCILE} it reconciles all
 * tasks, in case a status update was lost. Owner thread only.
 */
public final class Framework implements MasterConnection.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(Framework.class);
    private static final Duration RECONCILE = Duration.ofSeconds(60);

    /** How long tasks keep running without the service. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofHours(6);

    /** How long offers that do not fit are refused while tasks wait. */
    private static final Filters SHORT_FILTER = new Filters(Duration.ofSeconds(5));

    private static final Filters LONG_FILTER = new Filters(Duration.ofMinutes(10));

    /** The owner of the framework, which decides what to run. */
    public interface Owner {
        /** The master has registered the framework under this id; it must be saved. */
        void subscribed(FrameworkId id);

        /** The tasks that wait, the most urgent first. */
        List<PendingTask> pending();

        /** Describes the tasks that are launched with an offer. Saved when this returns; empty if they cannot be. */
        List<TaskInfo> launch(Offer offer, List<Launch> launches);

        /** The tasks that the cluster should know. */
        List<String> tasks();

        /** A task has changed its state. */
        void task(TaskReport report);

        /** Which of its tasks with a priority are idle, and which must stay. */
        default Call.PreemptionTerms terms() {
            return Call.PreemptionTerms.NONE;
        }
    }

    /** A task and the resources that it uses of an offer. */
    public record Launch(PendingTask task, Resources resources) {
        /** Adds the labels of its priority to the description of the task. */
        public TaskInfo labelled(TaskInfo info) {
            Sharing sharing = task.sharing();
            Map<String, String> labels = new LinkedHashMap<>(info.labels());
            if (sharing.priority() != null) {
                labels.putAll(new TaskPriority(sharing.priority(), task.workload(), sharing.notice()).labels());
            }
            return info.withLabels(labels);
        }
    }

    private final EventLoop loop;
    private final Owner owner;
    private final MasterConnection connection;
    private FrameworkInfo info;

    /** Completed when the framework has been removed; null until its removal starts. */
    private @Nullable CompletableFuture<Void> teardown;

    /** What the master takes for waiting; null after a launch, which lowers its counts. */
    private Call.@Nullable Waiting waiting = Call.Waiting.NONE;

    private Call.PreemptionTerms terms = Call.PreemptionTerms.NONE;
    private List<Machine> machines = List.of();
    private Map<String, String> reasons = Map.of();
    private boolean needsOffers;
    private String problem = "not subscribed yet";

    /**
     * The description of a service that runs tasks.
     *
     * @param id the id of an earlier subscription; null if there was none
     * @param label the name of the service for clients of DC/OS
     * @param app its app, whose policy and Unix user its tasks get
     */
    public static FrameworkInfo describe(@Nullable String id, String label, String role, String host, String app) {
        return new FrameworkInfo(
                id == null ? null : new FrameworkId(id),
                label.replace('/', '-'),
                "",
                List.of(role),
                FAILOVER_TIMEOUT,
                true,
                host,
                "",
                "",
                Set.of(
                        FrameworkInfo.Capability.MULTI_ROLE,
                        FrameworkInfo.Capability.PARTITION_AWARE,
                        FrameworkInfo.Capability.TASK_KILLING_STATE),
                Map.of("DCOS_PACKAGE_FRAMEWORK_NAME", label, "SLIPWAY_PATH", app, "SLIPWAY_CONFINED", "true"));
    }

    /** @param info with the id of an earlier subscription, if there was one */
    public Framework(SchedulerGateway gateway, EventLoop loop, Ids ids, Owner owner, FrameworkInfo info) {
        this.loop = loop;
        this.owner = owner;
        this.connection = new MasterConnection(loop, gateway, ids, this);
        this.info = info;
    }

    /** Subscribes, and stays subscribed. */
    public void start() {
        connection.open(this::registration);
        EventLoop.Timer unused = loop.every(RECONCILE, this::reconcile);
    }

    private MasterConnection.Registration registration() {
        needsOffers = !owner.pending().isEmpty();
        return new MasterConnection.Registration(info, needsOffers ? Set.of() : Set.copyOf(info.roles()));
    }

    /** Why the cluster cannot be reached; empty when it can. */
    public String problem() {
        return problem;
    }

    /** Takes over the machines of the cluster, of which tasks with a priority name those that suit them. */
    public void capacity(Capacity capacity) {
        machines = capacity.machines();
    }

    /** What the master does for the waiting tasks of a workload, or why it does nothing; empty if it has not said. */
    public Optional<String> reason(String workload) {
        return problem.isEmpty()
                ? Optional.ofNullable(reasons.get(workload))
                : Optional.of("the service is not connected to the cluster: " + problem);
    }

    /** Tells the master what has changed for preemption and lending. Masters without these ignore it. */
    private void announce(List<PendingTask> pending) {
        if (!info.capabilities().contains(FrameworkInfo.Capability.REVOCABLE_RESOURCES)
                && pending.stream().anyMatch(task -> task.sharing().revocable())) {
            info = info.borrowing();
            connection.call(new Call.UpdateFramework(info, Set.of()));
        }
        Call.PreemptionTerms nextTerms = owner.terms();
        if (!nextTerms.equals(terms)) {
            terms = nextTerms;
            connection.call(nextTerms);
        }
        Call.Waiting next = Demands.of(pending, info.roles().get(0), machines);
        if (!next.equals(waiting)) {
            waiting = next;
            connection.call(next);
        }
    }

    /** To be called when tasks no longer wait, or the owner's terms may have changed. */
    public void pendingChanged() {
        if (!connection.isSubscribed()) {
            return;
        }
        List<PendingTask> pending = owner.pending();
        announce(pending);
        if (pending.isEmpty() == needsOffers) {
            needsOffers = !pending.isEmpty();
            connection.call(needsOffers ? new Call.Revive(Set.of()) : new Call.Suppress(Set.of()));
        }
    }

    /** To be called when another task waits: an offer that was declined may fit it. */
    public void pendingAdded() {
        if (connection.isSubscribed()) {
            announce(owner.pending());
            needsOffers = true;
            connection.call(new Call.Revive(Set.of()));
        }
    }

    /** Removes the framework with all its tasks. Completed when a master confirms that it no longer exists. */
    public CompletableFuture<Void> teardown() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        teardown = done;
        if (connection.isSubscribed()) {
            connection.call(new Call.Teardown());
        } else {
            endIfRemoved();
        }
        return done;
    }

    private void endIfRemoved() {
        if (teardown != null && info.id() == null) {
            connection.close();
            teardown.complete(null);
        }
    }

    /** Kills a task; its end is reported. */
    public void kill(String task) {
        connection.call(new Call.Kill(new TaskId(task), null, null));
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.Subscribed subscribed) {
                onSubscribed(subscribed);
            } else if (event instanceof Event.Offers offers) {
                if (teardown == null) {
                    use(offers.offers());
                }
            } else if (event instanceof Event.Update update) {
                report(update.status());
            } else if (event instanceof Event.WaitingExplained explained) {
                reasons = explained.reasons();
            }
        }
    }

    private void onSubscribed(Event.Subscribed subscribed) {
        LOG.info("subscribed at master {} as framework {}", subscribed.masterId(), subscribed.frameworkId());
        info = info.withId(subscribed.frameworkId());
        problem = "";
        if (teardown != null) {
            connection.call(new Call.Teardown());
            return;
        }
        owner.subscribed(subscribed.frameworkId());
        waiting = Call.Waiting.NONE;
        terms = Call.PreemptionTerms.NONE;
        reasons = Map.of();
        announce(owner.pending());
        reconcile();
    }

    @Override
    public void onDisconnected(String reason) {
        problem = reason;
        LOG.warn("lost the connection to the cluster, reconnecting: {}", reason);
    }

    @Override
    public void onNotSubscribed(String reason) {
        if (!reason.equals(problem)) {
            LOG.warn("cannot subscribe at the master, retrying: {}", reason);
        }
        problem = reason;
    }

    @Override
    public void onRefused(Event.Refused refusal) {
        problem = refusal.message();
        LOG.warn("the master refused the framework, retrying: {}", refusal.message());
        if (refusal.isRemoved()) {
            info = info.withId(null); // its tasks have ended with it: the next subscription is a new framework
            endIfRemoved();
        }
    }

    private void reconcile() {
        connection.call(new Call.Reconcile(owner.tasks().stream()
                .map(task -> new Call.TaskRef(new TaskId(task), null))
                .toList()));
        connection.call(new Call.Reconcile(List.of()));
    }

    private void use(List<Offer> offers) {
        Map<Offer, List<Launch>> placed = Placement.place(owner.pending(), offers);
        List<Offer> unused = new ArrayList<>();
        for (Offer offer : offers) {
            List<Launch> here = placed.getOrDefault(offer, List.of());
            List<TaskInfo> tasks = here.isEmpty() ? List.of() : owner.launch(offer, here);
            if (tasks.isEmpty()) {
                unused.add(offer);
                continue;
            }
            if (here.stream().anyMatch(launch -> launch.task().sharing().preempts())) {
                waiting = null;
            }
            connection.call(
                    new Call.Accept(List.of(offer.id()), List.of(new Call.Operation.Launch(tasks)), SHORT_FILTER));
        }
        if (!unused.isEmpty()) {
            connection.call(new Call.Decline(
                    unused.stream().map(Offer::id).toList(), owner.pending().isEmpty() ? LONG_FILTER : SHORT_FILTER));
        }
        pendingChanged();
    }

    private void report(TaskStatus status) {
        TaskReport.State state = switch (status.state()) {
            case TASK_STAGING, TASK_STARTING -> TaskReport.State.STARTING;
            case TASK_RUNNING, TASK_KILLING -> TaskReport.State.RUNNING;
            case TASK_UNREACHABLE -> TaskReport.State.UNREACHABLE;
            // A task that no master knows never ran, or its agent is permanently lost.
            default -> TaskReport.State.ENDED;
        };
        AgentId agent = status.agentId();
        owner.task(new TaskReport(
                status.taskId().value(),
                state,
                TaskReport.Cause.of(status),
                agent == null ? null : agent.value(),
                status.exitCode(),
                status.message()));
        if (status.uuid() != null && agent != null) {
            connection.call(new Call.Acknowledge(agent, status.taskId(), status.uuid()));
        }
    }
}
