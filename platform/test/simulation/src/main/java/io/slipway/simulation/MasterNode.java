package io.slipway.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.ClockError;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.services.run.NodeCalls;
import io.slipway.services.run.PlanEngine;
import io.slipway.simulation.log.LogGroup;
import io.slipway.simulation.log.LogMember;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One of several machines, each with a real master and a real scheduler on a member of the replicated log. */
public final class MasterNode implements MasterEndpoint {
    private final int number;
    private final World world;
    private final LogGroup group;
    private final ClockError watch;
    private final Metrics metrics = new Metrics();
    private @Nullable Running process;
    private Extension extension = (context, log, marathon, scheduler) -> {};

    /** A further component, for the scenarios that are about it. */
    @FunctionalInterface
    public interface Extension {
        /** Joins the log of a process that starts. */
        void start(ComponentContext context, ReplicatedLog log, HttpHandler marathon, Scheduler scheduler);

        /** Starts the master's check of launches, before {@link #start} and on the same loop. */
        default LaunchGuard guard(ComponentContext context, ReplicatedLog log) {
            return LaunchGuard.NONE;
        }
    }

    /** The parts of the process. */
    private record Running(
            List<SimulatedLoop> loops, LogMember log, Master master, Scheduler scheduler, PlanEngine plans) {}

    MasterNode(int number, World world, LogGroup group, ClockError watch) {
        this.number = number;
        this.world = world;
        this.group = group;
        this.watch = watch;
    }

    /** Starts the process. */
    public void start() {
        if (process != null) {
            return;
        }
        SimulatedTime time = world.time();
        SimulatedLoop logLoop = time.newLoop("log " + number, watch);
        SimulatedLoop masterLoop = time.newLoop("master " + number, watch);
        SimulatedLoop schedulerLoop = time.newLoop("scheduler " + number, watch);
        SimulatedLoop plansLoop = time.newLoop("plans " + number, watch);
        LogMember log = group.open(number, logLoop);
        MasterConfig config = MasterConfig.of("simulation", "master-" + number, 7070, Build.VERSION);
        LaunchGuard guard = extension.guard(new ComponentContext(plansLoop, world.ids(), new Metrics()), log);
        Master master = Master.start(
                config, new ComponentContext(masterLoop, world.ids(), metrics), log, path -> Optional.empty(), guard);
        Scheduler scheduler = Scheduler.start(
                SchedulerConfig.of("master-" + number, () -> "http://127.0.0.1:7070"),
                new ComponentContext(schedulerLoop, world.ids(), new Metrics()),
                log,
                world.network().direct(this),
                event -> {});
        PlanEngine plans = plans(plansLoop, log, scheduler);
        process = new Running(List.of(logLoop, masterLoop, schedulerLoop, plansLoop), log, master, scheduler, plans);
        log.start();
    }

    private PlanEngine plans(SimulatedLoop loop, LogMember log, Scheduler scheduler) {
        Metrics own = new Metrics();
        MarathonApi marathon = new MarathonApi(
                scheduler.api(),
                new EventHub(loop, own, "simulation"),
                new ServerInfo(Build.VERSION, "master-" + number, 7070, false, "marathon", "slave_public", 0),
                own,
                loop.clock());
        extension.start(new ComponentContext(loop, world.ids(), own), log, marathon, scheduler);
        return new PlanEngine(
                new ComponentContext(loop, world.ids(), own),
                log,
                world.services().measured(scheduler.view()),
                new NodeCalls(world.services()::to),
                scheduler.endpoints());
    }

    /** Starts the process again, from now on with a further component. */
    public void restartWith(Extension component) {
        crash();
        extension = component;
        start();
    }

    /** The process crashes. The data that was not flushed is lost, except possibly for the oldest writes. */
    public void crash() {
        Running dead = process;
        if (dead != null) {
            process = null;
            dead.loops.forEach(SimulatedLoop::crash);
            dead.log.crash(world.faults().below(4));
            world.network().crashed(this);
        }
    }

    /** The process stops gracefully, after handing over leadership. */
    public void stop() {
        if (process != null) {
            process.log.handOver();
            SimulatedTime.Event _ = world.time().after(Duration.ofMillis(200), this::crash);
        }
    }

    /** Restarts it after a delay if it is down. */
    public void startAfter(Duration pause) {
        SimulatedTime.Event _ = world.time().after(pause, this::start);
    }

    /** The whole process pauses for a time. */
    public void stall(Duration duration) {
        if (process != null) {
            process.loops.forEach(loop -> loop.stall(duration));
        }
    }

    /** The loop of the master, the scheduler or the other components pauses, while the log goes on. */
    void stallOneLoop(Duration duration) {
        if (process != null) {
            process.loops
                    .get(1 + world.faults().below(process.loops.size() - 1))
                    .stall(duration);
        }
    }

    /** Sets its wall clock so far ahead, until the process ends. */
    void setClockAhead(Duration ahead) {
        if (process != null) {
            process.loops.forEach(loop -> loop.setClockAhead(ahead));
        }
    }

    /** Its disk fails the next write, so the process exits. */
    public void failDisk() {
        if (process != null) {
            process.log.failDisk();
        }
    }

    public int number() {
        return number;
    }

    @Override
    public boolean isUp() {
        return process != null;
    }

    /** Whether its member of the log leads. */
    public boolean leads() {
        return process != null && process.log.leads();
    }

    /** Whether its scheduler leads. */
    boolean schedulerLeads() {
        return process != null && process.scheduler.api().isLeading();
    }

    /** Its member of the log. @throws IllegalStateException if it is down */
    public LogMember log() {
        return present().log;
    }

    /**
     * Creates or updates an app like PUT.
     *
     * @param json its definition
     */
    public CompletableFuture<SchedulerApi.Deployment> put(String app, String json) {
        try {
            AppUpdate update = new AppUpdate(PathId.absolute(app), (ObjectNode) Json.parse(json));
            return present()
                    .scheduler
                    .api()
                    .updateApps(
                            List.of(update), SchedulerApi.AppMode.PUT_PARTIAL, new SchedulerApi.Options(true, false));
        } catch (JsonException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    /** The snapshot of its scheduler. @throws IllegalStateException if it is down */
    public Snapshot apps() {
        return present().scheduler.api().snapshot();
    }

    @Override
    public AgentGateway agents() {
        return present().master.agentGateway();
    }

    @Override
    public SchedulerGateway frameworks() {
        return present().master.schedulerGateway();
    }

    @Override
    public CompletableFuture<MasterView> view() {
        return process == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the master is down"))
                : process.master.view();
    }

    /** Its plans of stateful services. @throws IllegalStateException if it is down */
    public PlanEngine plans() {
        return present().plans;
    }

    /** Its master. */
    Master master() {
        return present().master;
    }

    @Override
    public boolean failed() {
        return metrics.counted("master.failures") > 0;
    }

    private Running present() {
        return Objects.requireNonNull(process, "the machine is down");
    }

    @Override
    public String toString() {
        return "master-" + number + (process == null ? " down" : leads() ? " leading" : " following");
    }
}
