package io.slipway.universe.spark.http;

import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the API needs of the service. Thread-safe; never blocks. */
public interface SparkAccess {
    /** Why the service itself cannot work; empty if it can. */
    CompletableFuture<String> problem();

    /**
     * A driver says what it wants.
     *
     * @param released executors that it no longer needs
     * @return the state; empty if the application has ended before
     */
    CompletableFuture<Optional<ApplicationView>> update(
            ApplicationSpec application, List<Wanted> wanted, Collection<Integer> released);

    /** The state of an application as soon as its version differs, or after a while; empty if it is unknown. */
    CompletableFuture<Optional<ApplicationView>> watch(String application, long version);

    /** Ends an application. Returns false if it is unknown. */
    CompletableFuture<Boolean> end(String application);

    /** All applications, oldest first. */
    CompletableFuture<List<ApplicationView>> applications();

    /** Runs a driver. Fails with an {@link IllegalArgumentException} that says what is wrong with the submission. */
    CompletableFuture<Driver> submit(Submission submission);

    /** All drivers, oldest first. */
    CompletableFuture<List<Driver>> drivers();

    /** Ends a driver. Returns its state before; empty if it is unknown. */
    CompletableFuture<Optional<Driver>> kill(String driver);

    /**
     * Part of the output of a driver, or of an executor if its number is given; empty if there is none.
     *
     * @param id of the driver or the application
     */
    CompletableFuture<Optional<String>> log(String id, Optional<Integer> executor, String stream, long offset);
}
