package io.slipway.simulation;

import io.slipway.jobs.Jobs;
import io.slipway.jobs.JobsConfig;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.json.Json;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.ClockError;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.launch.TaskFactory;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The machine of the real component for jobs. Its process can crash and restart with the data on the disk. */
public final class JobsHost {
    private final SimulatedTime time;
    private final Faults faults;
    private final Ids ids;
    private final Network.ClientConnections connections;
    private final MemoryDisk disk = new MemoryDisk();
    private @Nullable SimulatedLoop loop;
    private @Nullable MemoryLog log;
    private @Nullable Jobs jobs;

    JobsHost(World world, Network.ClientConnections connections) {
        this.time = world.time();
        this.faults = world.faults();
        this.ids = world.ids();
        this.connections = connections;
    }

    /** Starts the process, on a machine with this clock. */
    public void start(ClockError clock) {
        if (jobs != null) {
            return;
        }
        SimulatedLoop newLoop = time.newLoop("jobs", clock);
        MemoryLog newLog = new MemoryLog(disk, newLoop, () -> faults.between(1, 10));
        jobs = Jobs.start(
                new JobsConfig(
                        "simulation",
                        () -> "http://127.0.0.1:7070",
                        (app, id, offer, fit) -> TaskFactory.single(app, id, offer, fit, "http://127.0.0.1:7070"),
                        () -> Optional.of(Group.empty(PathId.ROOT, Instant.EPOCH))),
                new ComponentContext(newLoop, ids, new Metrics()),
                newLog,
                connections);
        newLog.start();
        loop = newLoop;
        log = newLog;
    }

    /** The process crashes. All or some of the data that was not flushed is lost. */
    public void crash() {
        if (jobs != null) {
            Objects.requireNonNull(loop).crash();
            Objects.requireNonNull(log).crash(faults.below(3));
            connections.crashed();
            jobs = null;
        }
    }

    public boolean isUp() {
        return jobs != null;
    }

    /** Its connections to the master. */
    public Network.ClientConnections connections() {
        return connections;
    }

    /** Creates a job with its schedules. */
    public CompletableFuture<JobEntry> create(String json) {
        JobJson.Read read = JobJson.job(Json.parse(json), null);
        return present().change(operations -> operations.create(read.job(), read.schedules()));
    }

    /** All jobs. */
    public CompletableFuture<JobsState> read() {
        return present().read();
    }

    private Jobs present() {
        if (jobs == null) {
            throw new IllegalStateException("the process is down");
        }
        return jobs;
    }
}
