package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One running or ended container. Thread-safe; no method blocks; futures complete on any thread. */
public interface Container {
    /** Its id. */
    ContainerId id();

    /** The task's first process, by its id on this machine; 0 when it is not known. */
    long pid();

    /** Completes, never exceptionally, when the task has ended and none of its processes is left. */
    CompletableFuture<ContainerExit> exited();

    /**
     * Stops the task: asks it to end, and kills whatever is left of it after {@code grace}. A second call can shorten
     * the grace, not extend it.
     */
    void stop(Duration grace);

    /** What it uses now. */
    CompletableFuture<ContainerUsage> usage();

    /** The bytes that it has written over its image; 0 without one, or if the engine does not tell. */
    default CompletableFuture<Long> layerBytes() {
        return CompletableFuture.completedFuture(0L);
    }

    /**
     * Runs {@code /bin/sh -c command} inside, with the task's user, environment, sandbox and limits. It is killed after
     * {@code timeout}.
     */
    CompletableFuture<CommandOutcome> execute(String command, Duration timeout);

    /**
     * Where this machine reaches one of its ports without a forwarder, which would accept connections in its place.
     * Empty on the machine's own network.
     *
     * @param port a host port that is mapped to it, or one of its own
     */
    default Optional<InetSocketAddress> direct(int port) {
        return Optional.empty();
    }

    /** The ids of its processes on this machine, as far as the agent sees them. Blocks. */
    default List<Long> processIds() {
        return List.of();
    }

    /** Raises the limits that it has, for further tasks of its executor. They are never lowered. */
    CompletableFuture<Void> raise(ContainerLimits limits);

    /**
     * Runs a command inside, with the task's user, environment and limits. Unlike the other methods it blocks, until
     * the command has ended; an interrupt kills the command.
     *
     * @return the exit code
     */
    int exec(Exec exec) throws IOException, InterruptedException;

    /** Whether the task has a terminal to {@link #attach} to. */
    default boolean hasTerminal() {
        return false;
    }

    /**
     * Connects to the task's terminal. Blocks until the task has ended; an interrupt or the end of the input do not
     * affect the task.
     */
    default void attach(Exec.Input input, Exec.Output output) throws IOException, InterruptedException {
        throw new IOException("the task has no terminal");
    }

    /** Its image as {@code name@digest}, if this process has started it from a tag of a registry. */
    default Optional<String> image() {
        return Optional.empty();
    }

    /**
     * Completes before {@link #exited} with the volumes of the engine that were created for the {@code VOLUME}s of its
     * image, by their paths. It never completes if the engine does not tell.
     */
    default CompletableFuture<Map<String, String>> imageVolumes() {
        return CompletableFuture.completedFuture(Map.of());
    }

    /** The values of its {@link ContainerSpec#secrets}, as far as they could be read back from it. */
    default Map<String, String> secrets() {
        return Map.of();
    }

    /** When it was started. */
    Instant started();

    /**
     * Completes, at most once and never exceptionally, with a problem of the container that does not end the task, such
     * as that its exit code will not be known.
     */
    CompletableFuture<String> warning();

    /** Returns what pauses its processes. */
    default Freezer freezer() {
        return new Freezer(Freezer.Mechanism.NONE);
    }

    /** Its address on the network of the gateway of {@code slipway up}. */
    default Optional<String> atGateway() {
        return Optional.empty();
    }
}
