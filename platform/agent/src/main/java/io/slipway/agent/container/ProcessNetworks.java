package io.slipway.agent.container;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Gives tasks without an image a network of their own. Thread-safe; no method blocks. */
public interface ProcessNetworks {
    /**
     * Provides the network, and then has the process started in it. It lasts until its last task has ended.
     *
     * @param holder describes the container that holds the network; tasks with the same group share it
     */
    CompletableFuture<Container> launch(
            ContainerSpec spec, ImageSpec holder, Function<ContainerSpec, CompletableFuture<Container>> launcher);

    /** Keeps the network of a process that was recovered. */
    void keep(Container process, ImageSpec holder);
}
