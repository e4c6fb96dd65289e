package io.slipway.agent.fetch;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.runtime.web.ServerCheck;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches the files of tasks into their sandboxes. Thread-safe; only {@link #bundled} and {@link #prune} block. */
public interface TaskFetcher {
    /**
     * Starts a fetch.
     *
     * @param progress gets the progress, for people, several times a second, on a thread that may block
     */
    Fetching start(Order order, Consumer<String> progress);

    /**
     * Gets a file of an imported bundle from the masters. Blocks until it is done or interrupted.
     *
     * @param order says where the masters are
     * @return empty if they do not have it
     */
    default Optional<Path> bundled(String sha256, Order order, Consumer<String> progress) {
        return Optional.empty();
    }

    /**
     * Deletes cached files that are too old, or that take up missing disk space. Blocks.
     *
     * @param missingBytes the disk space that is missing at the moment; 0 when there is enough
     * @return how many files were deleted
     */
    default int prune(LongSupplier missingBytes) {
        return 0;
    }

    /** Where this machine reaches the masters' API with the token of a task. */
    default Optional<URI> frontDoor() {
        return Optional.empty();
    }

    /** Fetches Java runtimes; empty if the agent only uses installed ones. */
    default Optional<JavaFetcher> java() {
        return Optional.empty();
    }

    /** The problem of this node that prevents fetches at present; empty without one. */
    default String problem() {
        return "";
    }

    /** The disk works again. */
    default void forgetProblem() {}

    /**
     * The files to fetch.
     *
     * @param uris in order
     * @param sandbox an existing folder
     * @param locks the URL below which lock files are served by their SHA-256; null when not known
     * @param token the token for this URL; null when it needs none
     * @param asUser supplies the command to put before a program so that it runs as the task's user; empty for the
     *     agent's own. Local files are read with this user's rights. Blocks; fails with a {@link
     *     io.slipway.agent.container.LaunchException}
     * @param servers decides which servers the task may have files from
     */
    record Order(
            List<CommandInfo.Uri> uris,
            Path sandbox,
            @Nullable URI locks,
            @Nullable String token,
            Supplier<List<String>> asUser,
            ServerCheck servers) {
        /** Copies the list. */
        public Order {
            uris = List.copyOf(uris);
        }

        @Override
        public String toString() {
            return uris + " into " + sandbox;
        }
    }

    /** A running fetch. */
    interface Fetching {
        /** Completes when all files are in the sandbox; fails with a {@link FetchException}. */
        CompletableFuture<Void> done();

        /** Makes it fail soon. */
        void cancel();
    }
}
