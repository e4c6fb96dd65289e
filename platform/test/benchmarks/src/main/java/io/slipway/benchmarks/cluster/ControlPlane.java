package io.slipway.benchmarks.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.replication.LogException;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The parts of a master's process without HTTP: a log member, a master and a scheduler. */
final class ControlPlane implements AutoCloseable {
    private static final String RUNNING = "scheduler_instances{condition=\"Running\"}";

    private final Metrics metrics = new Metrics();
    private final RaftLog log;
    private final ThreadEventLoop masterLoop;
    private final ThreadEventLoop schedulerLoop;
    private final Master master;
    private final Scheduler scheduler;

    /** Starts it; returns when the log has started. */
    ControlPlane(RaftLogConfig config) {
        Ids ids = Ids.secure();
        log = new RaftLog(config);
        masterLoop = loop("master-" + config.self());
        schedulerLoop = loop("scheduler-" + config.self());
        master = Master.start(
                MasterConfig.of("benchmark", "127.0.0.1", 7070, Build.VERSION),
                new ComponentContext(masterLoop, ids, metrics),
                log);
        scheduler = Scheduler.start(
                SchedulerConfig.of("127.0.0.1", () -> "http://127.0.0.1:7070"),
                new ComponentContext(schedulerLoop, ids, metrics),
                log,
                master.schedulerGateway(),
                event -> {});
        log.start();
    }

    static ThreadEventLoop loop(String name) {
        return new ThreadEventLoop(name, Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
    }

    Master master() {
        return master;
    }

    RaftLog log() {
        return log;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    SchedulerApi api() {
        return scheduler.api();
    }

    boolean leads() {
        return scheduler.api().isLeading();
    }

    /** Waits until the scheduler leads. */
    void awaitLeading() {
        Waiting.until("the scheduler leads", this::leads);
    }

    /** Creates the apps {@code /app-0}, {@code /app-1} and so on, each with the given number of small instances. */
    CompletableFuture<SchedulerApi.Deployment> apps(int apps, int instances) {
        List<AppUpdate> updates = new ArrayList<>();
        for (int i = 0; i < apps; i++) {
            ObjectNode definition = JsonNodeFactory.instance.objectNode();
            definition.put("cmd", "sleep 100000");
            definition.put("cpus", 0.01).put("mem", 16).put("instances", instances);
            definition.putArray("portDefinitions");
            updates.add(new AppUpdate(PathId.absolute("/app-" + i), definition));
        }
        return api().updateApps(updates, AppMode.PUT_PARTIAL, new Options(true, false));
    }

    /** Creates another app without instances. */
    CompletableFuture<SchedulerApi.Deployment> write(String name) {
        ObjectNode definition = JsonNodeFactory.instance.objectNode();
        definition.put("cmd", "sleep 100000").put("instances", 0);
        AppUpdate update = new AppUpdate(PathId.absolute("/" + name), definition);
        return api().updateApps(List.of(update), AppMode.PUT_PARTIAL, new Options(true, false));
    }

    /** The number of running instances, as its scheduler reports. */
    int running() {
        return metrics.scrape()
                .lines()
                .filter(line -> line.startsWith(RUNNING))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Ends at once, without finishing current work, and breaks its connections. */
    void die() {
        master.close();
        scheduler.close();
    }

    @Override
    public void close() throws LogException {
        log.close();
        master.close();
        scheduler.close();
        masterLoop.close();
        schedulerLoop.close();
    }
}
