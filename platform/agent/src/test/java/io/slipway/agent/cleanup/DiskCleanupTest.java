package io.slipway.agent.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.pressure.MachineReader;
import io.slipway.agent.pressure.Reading;
import io.slipway.agent.sandbox.SandboxCollector;
import io.slipway.agent.task.TaskOrders;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskServices;
import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SimulatedServices;
import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCleanupTest {
    private static final Reading ENOUGH = new Reading(100L << 30, 200L << 30, 0, 0, 0, 0);
    private static final Reading FULL = new Reading(0, 200L << 30, 0, 0, 0, 0);

    @TempDir
    Path work;

    /** Counts the cleanups. */
    private static final class Cache implements TaskFetcher {
        int prunes;

        @Override
        public Fetching start(Order order, Consumer<String> progress) {
            throw new IllegalStateException("no task here has files");
        }

        @Override
        public int prune(LongSupplier missingBytes) {
            prunes++;
            return 0;
        }
    }

    @Test
    void cleansUpEveryHourWhenTheDiskIsFullAndAfterManyTasks() throws Exception {
        SimulatedTime time = new SimulatedTime();
        Cache cache = new Cache();
        TaskServices services = SimulatedServices.of(work, time, Map.of(), cache);
        TaskRegistry tasks = new TaskRegistry(services, message -> {}, Runnable::run);
        TaskOrders orders = new TaskOrders(tasks, services, message -> {});
        DiskCleanup cleanup = new DiskCleanup(
                services,
                tasks,
                orders,
                MachineReader.of(work),
                new SandboxCollector(services.sandboxes().root(), Duration.ofDays(7), 20),
                () -> {});
        cleanup.start();
        assertThat(cache.prunes).isEqualTo(1);
        time.advance(Duration.ofMinutes(61));
        assertThat(cache.prunes).as("an hour later").isEqualTo(2);
        cleanup.check(ENOUGH);
        assertThat(cache.prunes).as("nothing has changed").isEqualTo(2);
        cleanup.check(FULL);
        assertThat(cache.prunes).as("the disk is full").isEqualTo(3);
        for (String task : new String[] {"first", "second"}) {
            orders.run(new ToAgent.Run(TestTasks.FRAMEWORK, TestTasks.shell(task, "true")), RecordingMaster.AGENT);
        }
        cleanup.check(ENOUGH);
        assertThat(cache.prunes).as("a tenth of the sandboxes that stay").isEqualTo(4);
        cleanup.check(ENOUGH);
        cleanup.stop();
        time.advance(Duration.ofHours(2));
        assertThat(cache.prunes).isEqualTo(4);
    }
}
