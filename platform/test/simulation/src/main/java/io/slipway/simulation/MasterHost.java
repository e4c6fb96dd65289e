package io.slipway.simulation;

import io.slipway.allocator.Quota;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The machine of a single master. Its process can crash and restart with the data on the disk. */
public final class MasterHost implements MasterEndpoint {
    private static final MasterConfig CONFIG = MasterConfig.of("simulation", "master", 7070, Build.VERSION);

    private final SimulatedTime time;
    private final Faults faults;
    private final Ids ids;
    private final MemoryDisk disk = new MemoryDisk();
    private final Metrics metrics = new Metrics();
    private @Nullable SimulatedLoop loop;
    private @Nullable MemoryLog log;
    private @Nullable Master master;

    MasterHost(SimulatedTime time, Faults faults, Ids ids) {
        this.time = time;
        this.faults = faults;
        this.ids = ids;
    }

    /** Starts the process. */
    public void start() {
        if (master != null) {
            return;
        }
        SimulatedLoop newLoop = time.newLoop("master");
        MemoryLog newLog = new MemoryLog(disk, newLoop, () -> faults.between(1, 10));
        master = Master.start(CONFIG, new ComponentContext(newLoop, ids, metrics), newLog);
        newLog.start();
        loop = newLoop;
        log = newLog;
    }

    @Override
    public boolean failed() {
        return metrics.counted("master.failures") > 0;
    }

    /** The process crashes. All or some of the data that was not flushed is lost. */
    public void crash() {
        if (loop != null && log != null) {
            loop.crash();
            log.crash(faults.below(3));
        }
        master = null;
    }

    /** Loses leadership, while some writes in flight are kept, and regains it. */
    public void loseLeadership() {
        MemoryLog present = log;
        if (master != null && present != null) {
            present.loseLeadership(faults.below(3));
            SimulatedTime.Event _ = time.after(faults.between(1, 5_000), present::lead);
        }
    }

    @Override
    public boolean isUp() {
        return master != null;
    }

    @Override
    public AgentGateway agents() {
        return present().agentGateway();
    }

    @Override
    public SchedulerGateway frameworks() {
        return present().schedulerGateway();
    }

    /** An operator marks an agent as gone. */
    public CompletableFuture<Boolean> markGone(AgentId id) {
        return present().markGone(id);
    }

    /** An operator drains an agent. */
    public CompletableFuture<Boolean> drain(AgentId id, @Nullable Duration deadline) {
        return present()
                .deactivate(
                        id,
                        now -> new Deactivation(
                                new Deactivation.Drain(now, Duration.ofSeconds(2), false, deadline, 2), false));
    }

    /** An operator reactivates an agent. */
    public CompletableFuture<Boolean> reactivate(AgentId id) {
        return present().reactivate(id);
    }

    /** An operator sets the limit of a role. Returns why that failed, or empty. */
    public CompletableFuture<String> limit(String role, Resources most) {
        Map<String, Value.Scalar> limits = new HashMap<>();
        most.forEach(one -> limits.put(one.name(), new Value.Scalar(most.milli(one.name()))));
        return present().changeQuotas(Map.of(role, new Quota(Map.of(), limits)), false);
    }

    @Override
    public CompletableFuture<MasterView> view() {
        return master == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the master is down"))
                : master.view();
    }

    private Master present() {
        if (master == null) {
            throw new IllegalStateException("the master is down");
        }
        return master;
    }
}
