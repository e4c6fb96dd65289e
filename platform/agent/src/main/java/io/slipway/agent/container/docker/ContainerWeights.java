package io.slipway.agent.container.docker;

import io.slipway.agent.container.process.CpuWeights;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the weight of an agent's containers at the sum of their {@code cpus}. Thread-safe. */
final class ContainerWeights implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerWeights.class);

    private final CpuWeights weights;
    private final Engine engine;
    private final Set<DockerContainer> running = ConcurrentHashMap.newKeySet();
    private final EventLoop.Timer timer;

    ContainerWeights(CpuWeights weights, Engine engine, EventLoop loop) {
        this.weights = weights;
        this.engine = engine;
        this.timer = loop.every(CpuWeights.PERIOD, () -> {
            if (!running.isEmpty()) {
                engine.run(this::balance);
            }
        });
    }

    /** Counts a container until it has ended. */
    void add(DockerContainer container) {
        running.add(container);
        engine.run(this::balance);
        container.exited().thenRun(() -> {
            running.remove(container);
            engine.run(this::balance);
        });
    }

    private synchronized void balance() {
        try {
            weights.balance(
                    running.stream().mapToLong(DockerContainer::cpuMilli).sum());
        } catch (IOException e) {
            LOG.debug("cannot weigh containers against processes; retrying", e);
        }
    }

    @Override
    public void close() {
        timer.cancel();
        weights.removeIfUnused();
    }
}
