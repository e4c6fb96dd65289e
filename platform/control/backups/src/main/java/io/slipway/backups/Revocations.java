package io.slipway.backups;

import io.slipway.backups.RevocationNotes.Place;
import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.membership.epoch.Epochs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps revoked access revoked after a restore, with {@link RevocationNotes} in the backup location. A single master
 * also has them in its home, for backups that were taken by hand. Thread-safe.
 */
public final class Revocations implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
    private static final int CLOSE_SECONDS = 5;

    private final Rights rights;
    private final Epochs epochs;
    private final Optional<Path> home;
    private final boolean restored;
    private final RevocationNotes inHome;
    private final RevocationNotes inLocation;
    private final CompletableFuture<List<String>> repeated = new CompletableFuture<>();
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
    private Supplier<CompletableFuture<?>> last = () -> running;

    /** @param home a folder of this master, if it is the only one */
    public Revocations(Rights rights, Epochs epochs, Optional<Path> home) {
        this.rights = rights;
        this.epochs = epochs;
        this.home = home;
        this.restored = epochs.isAdopting();
        this.inHome = new RevocationNotes(rights);
        this.inLocation = new RevocationNotes(rights);
    }

    /** Completes after the leader's first look at the notes, with lines for the report of a restore. */
    public CompletableFuture<List<String>> repeated() {
        return repeated;
    }

    /** Another leader may have written meanwhile. */
    void forget() {
        inLocation.forget();
    }

    /**
     * Compares the notes with the log, unless that is under way.
     *
     * @param own false for a trial copy, which only reads the notes of the original
     */
    synchronized void check(
            BackupRecord.Settings settings,
            boolean own,
            Function<BackupLocation, BackupStore> stores,
            Executor blocking) {
        Optional<Place> location = settings.schedule()
                .map(schedule -> new Place(
                        schedule.location().toString(),
                        "slipway-" + settings.series() + ".revoked",
                        () -> stores.apply(schedule.location()),
                        store -> new StoredEpochs(store).exchange(epochs)));
        last = () -> CompletableFuture.runAsync(() -> look(location, own), blocking);
        if (running.isDone() && (location.isPresent() || home.isPresent() || !repeated.isDone())) {
            running = last.get();
        }
    }

    /** Notes the last changes, because a restore may follow at once. */
    @Override
    public synchronized void close() {
        Supplier<CompletableFuture<?>> again = last;
        running = running.handle((_, _) -> again).thenCompose(look -> look.get());
        running.copy()
                .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
                .handle((_, _) -> true)
                .join();
    }

    private void look(Optional<Place> location, boolean own) {
        List<String> report = new ArrayList<>();
        Optional<String> lackOfHome = compare(inHome, placeInHome(), true, report);
        Optional<String> lack = compare(inLocation, location, own, report);
        if (!repeated.isDone()
                && lackOfHome.isPresent()
                && lack.isPresent()
                && !rights.given().isEmpty()) {
            report.add("Access that was revoked since the backup works again, because " + lack.get() + ".");
        }
        repeated.complete(report);
    }

    private Optional<Place> placeInHome() {
        return home.flatMap(folder -> epochs.current()
                .map(epoch -> new Place(
                        folder.toString(),
                        epoch.lineage() + ".revoked",
                        new BackupLocation(folder.toString(), "", "", "", "")::open,
                        _ -> epochs.current())));
    }

    /** Returns why it has applied no notes. */
    private Optional<String> compare(RevocationNotes notes, Optional<Place> place, boolean own, List<String> report) {
        if (place.isEmpty()) {
            return Optional.of("the cluster had no schedule of backups");
        }
        try {
            Optional<List<String>> applied = restored ? notes.apply(place.get()) : Optional.empty();
            applied.ifPresent(report::addAll);
            if (own && !epochs.isAdopting()) {
                notes.update(place.get());
            }
            return applied.isPresent() ? Optional.empty() : Optional.of("the location has no notes of it");
        } catch (BackupException e) {
            LOG.debug(
                    "cannot compare revocations with {}; a backup would fail too",
                    place.get().address(),
                    e);
            return Optional.of(e.getMessage() + ". It is revoked again as soon as the location answers");
        }
    }
}
