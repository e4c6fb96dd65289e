package io.slipway.agent.container;

import io.slipway.agent.staging.ForeignFiles;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs containers of one {@link ContainerKind kind}, and finds those of an earlier agent process again: containers
 * outlive the agent. Thread-safe. Methods do not block unless they say so; futures complete on any thread.
 */
public interface Containerizer extends AutoCloseable {
    /**
     * Gets the image of a container before it is launched, if it has one. The future fails with a {@link
     * LaunchException}; cancel it to stop.
     *
     * @param progress gets the progress, for people, on a thread that may block
     */
    default CompletableFuture<Void> provideImage(ContainerSpec spec, ImageSource source, Consumer<String> progress) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Starts a container. The future completes when its program is about to run, and fails with a {@link
     * LaunchException}; then nothing of the container is left.
     */
    CompletableFuture<Container> launch(ContainerSpec spec);

    /** As {@link #launch}, for a container that has ended. Its sandbox is as the task has left it. */
    CompletableFuture<Container> relaunch(ContainerSpec spec);

    /**
     * Finds a container that an earlier agent process launched, running or ended. Empty when its launch was never
     * started, so that it can be launched now.
     */
    CompletableFuture<Optional<Container>> recover(ContainerSpec spec);

    /**
     * Stops a container whose task is no longer known, because its checkpoint is damaged. Does nothing when the
     * container is not one of this containerizer.
     *
     * @param records the folder that was the container's {@link ContainerSpec#records}
     */
    void stopUnknown(ContainerId id, Path records);

    /**
     * Removes what is left of ended containers other than {@code known}: an earlier agent process may have died before
     * it could.
     */
    void removeOrphans(Set<ContainerId> known);

    /**
     * The command to put before a program of this machine so that it runs with the rights of a container's user; empty
     * when that is the agent's own user. Blocks.
     *
     * @param user null for the agent's own
     * @param confinement of the container; null for none
     * @throws LaunchException when nothing can run as that user
     */
    List<String> asUser(@Nullable String user, @Nullable Confinement confinement);

    /** Why no container can start now, whatever its task is. Blocks. */
    default Optional<String> fault() {
        return Optional.empty();
    }

    /** Its images, if its containers have any. */
    default Optional<ImageCatalog> catalog() {
        return Optional.empty();
    }

    /** Its networks, if processes can join them. */
    default Optional<ProcessNetworks> networks() {
        return Optional.empty();
    }

    /** Its volumes, if processes can use them. */
    default Optional<EngineVolumes> volumes() {
        return Optional.empty();
    }

    /** Access to the files of its containers, if the agent itself may lack that. */
    default Optional<ForeignFiles> files() {
        return Optional.empty();
    }

    /** What limits and isolates these containers, for people. */
    String isolation();

    /** Stops watching. The containers keep running. */
    @Override
    void close();
}
