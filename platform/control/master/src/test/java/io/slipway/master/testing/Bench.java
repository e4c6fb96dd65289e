package io.slipway.master.testing;

import io.slipway.master.AgentTrust;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.resources.Attributes;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A master on simulated time. It can crash and restart with the same disk. */
public final class Bench {
    /** Judges the tasks that are launched. */
    public LaunchGuard guard = LaunchGuard.NONE;

    private static final MasterConfig USUAL = MasterConfig.of("test", "localhost", 7070, "0.1.0");
    /** The default configuration with a shorter {@code goneAfter}, because simulating two weeks takes too long. */
    public static final MasterConfig CONFIG = new MasterConfig(
            USUAL.clusterName(),
            USUAL.hostname(),
            USUAL.port(),
            USUAL.version(),
            USUAL.pingInterval(),
            USUAL.maxPings(),
            USUAL.reregisterTimeout(),
            Duration.ofHours(6),
            USUAL.unreachablePolicy(),
            USUAL.heartbeatInterval(),
            USUAL.offerTimeout(),
            USUAL.allocator());

    public final SimulatedTime time = new SimulatedTime();
    private MemoryDisk disk = new MemoryDisk();
    private final Ids ids = new Ids(new Random(7));
    private SimulatedLoop loop = time.newLoop("master");
    private MemoryLog log = MemoryLog.single(disk);
    public Master master;

    /** The master's entries in the event log: kind and fields. */
    public final List<String> decisions = new ArrayList<>();

    /** For the next master that starts. */
    public AgentTrust trust = AgentTrust.SHARED;

    public Bench() {
        master = start();
    }

    /** The contents of the secret store. */
    public final Map<String, String> secrets = new HashMap<>();

    /** The master crashes, and a new one starts with its disk. */
    public void restart() {
        loop.crash();
        log.crash();
        loop = time.newLoop("master");
        log = MemoryLog.single(disk);
        master = start();
    }

    /** Copies the log, with a snapshot. The result restarts the master with that copy. */
    public Runnable backup() {
        log.takeSnapshots();
        time.settle();
        MemoryDisk copy = disk.copy();
        return () -> {
            disk = copy;
            restart();
        };
    }

    /** Ends leadership and starts it again. */
    public void loseLeadership() {
        log.loseLeadership(0);
        time.settle();
        log.lead();
        time.settle();
    }

    private Master start() {
        Master started = Master.start(
                CONFIG,
                new ComponentContext(
                        loop, ids, new Metrics(), (kind, fields) -> decisions.add(kind + " " + List.of(fields))),
                log,
                path -> Optional.ofNullable(secrets.get(path)),
                (framework, tasks) -> guard.admit(framework, tasks),
                trust);
        log.start();
        time.settle();
        return started;
    }

    public void pass(Duration duration) {
        time.advance(duration);
    }

    /** Registers a new agent. */
    public FakeAgent agent(String hostname, String resources) {
        FakeAgent agent = new FakeAgent(this, hostname, resources, Attributes.parse("rack:a;jdk:{17}"));
        agent.register();
        return agent;
    }

    /** Subscribes a framework with the role {@code *}. */
    public FakeFramework framework(Capability... capabilities) {
        return framework(Duration.ofDays(7), capabilities);
    }

    /** Subscribes a framework with the role {@code *}. */
    public FakeFramework framework(Duration failoverTimeout, Capability... capabilities) {
        return framework("*", failoverTimeout, capabilities);
    }

    /** Subscribes a framework with this role. */
    public FakeFramework framework(String role, Duration failoverTimeout, Capability... capabilities) {
        FrameworkInfo info = new FrameworkInfo(
                null, "test", "", List.of(role), failoverTimeout, true, "here", "", "", Set.of(capabilities), Map.of());
        FakeFramework framework = new FakeFramework(this, info);
        framework.subscribe();
        return framework;
    }
}
