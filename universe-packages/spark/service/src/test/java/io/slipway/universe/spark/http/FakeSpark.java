package io.slipway.universe.spark.http;

import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Applications;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Drivers;
import io.slipway.universe.spark.driver.Submission;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The real decisions without a cluster: nothing is ever launched. */
final class FakeSpark implements SparkAccess {
    final Applications applications = new Applications(List.of(), 0, "", Sharing.NONE);
    final Drivers drivers = new Drivers(List.of(), "", Sharing.NONE);

    private static <T> CompletableFuture<T> done(Supplier<T> work) {
        try {
            return CompletableFuture.completedFuture(work.get());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<String> problem() {
        return done(() -> "");
    }

    @Override
    public CompletableFuture<Optional<ApplicationView>> update(
            ApplicationSpec application, List<Wanted> wanted, Collection<Integer> released) {
        return done(() -> applications.update(application, wanted, released, 0)
                ? applications.view(application.id())
                : Optional.empty());
    }

    @Override
    public CompletableFuture<Optional<ApplicationView>> watch(String application, long version) {
        return done(() -> applications.view(application));
    }

    @Override
    public CompletableFuture<Boolean> end(String application) {
        return done(() -> applications.end(application, "its driver has stopped", 0));
    }

    @Override
    public CompletableFuture<List<ApplicationView>> applications() {
        return done(applications::views);
    }

    @Override
    public CompletableFuture<Driver> submit(Submission submission) {
        return done(() -> drivers.submit("driver-" + drivers.all().size(), submission, 0));
    }

    @Override
    public CompletableFuture<List<Driver>> drivers() {
        return done(drivers::all);
    }

    @Override
    public CompletableFuture<Optional<Driver>> kill(String driver) {
        return done(() -> {
            Optional<Driver> before = drivers.find(driver);
            before.ifPresent(found -> drivers.kill(driver, 0));
            return before;
        });
    }

    @Override
    public CompletableFuture<Optional<String>> log(String id, Optional<Integer> executor, String stream, long offset) {
        return done(() -> drivers.find(id).map(driver -> "output".substring((int) offset)));
    }
}
