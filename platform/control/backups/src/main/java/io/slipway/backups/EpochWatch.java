package io.slipway.backups;

import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.membership.epoch.Epoch;
import io.slipway.membership.epoch.Epochs;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the leader's epoch with the backup location every minute, and when the epoch changes. On the loop. */
final class EpochWatch {
    private static final Logger LOG = LoggerFactory.getLogger(EpochWatch.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final Epochs epochs;
    private CompletableFuture<?> look = CompletableFuture.completedFuture(true);
    private Optional<Epoch> compared = Optional.empty();
    private long comparedNanos;

    EpochWatch(Epochs epochs) {
        this.epochs = epochs;
    }

    /** @param inStore runs work on the location, on another thread */
    void check(long nanos, Function<Function<BackupStore, ?>, CompletableFuture<?>> inStore) {
        Optional<Epoch> own = epochs.current();
        if (own.isPresent() && look.isDone() && (!own.equals(compared) || nanos - comparedNanos >= PERIOD.toNanos())) {
            compared = own.filter(any -> !epochs.isAdopting());
            comparedNanos = nanos;
            look = inStore.apply(store -> new StoredEpochs(store).exchange(epochs))
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.debug(
                                    "cannot compare epochs with the backup location; the next backup reports that",
                                    failure);
                        }
                    });
        }
    }
}
