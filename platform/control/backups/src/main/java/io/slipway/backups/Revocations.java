package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.http.HttpError;
import io.slipway.json.JsonCodec;
import io.slipway.membership.epoch.Epochs;
import io.slipway.runtime.files.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps revoked access revoked after a restore. The leader notes in the backup location what it has revoked. A leader
 * that finds the notes of another epoch revokes the same, and then continues them. {@link #check} runs on the loop.
 */
public final class Revocations {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
    private static final int DIGEST_LENGTH = 24;
    private static final String UNKNOWN = "Access that was revoked since the backup works again, because ";

    private final Rights rights;
    private final Epochs epochs;
    private final CompletableFuture<List<String>> repeated = new CompletableFuture<>();
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
    private volatile Optional<Noted> noted = Optional.empty();
    private volatile boolean caughtUp;

    /**
     * The file. It names rights by digests, because it is not encrypted.
     *
     * @param epoch when the epoch of its writer began, in milliseconds
     */
    private record Notes(long epoch, Set<String> given, Set<String> revoked, Set<String> denied) {}

    /** What this leader has last written, and where. */
    private record Noted(BackupRecord.Settings settings, Set<String> given, Set<String> denied) {}

    public Revocations(Rights rights, Epochs epochs) {
        this.rights = rights;
        this.epochs = epochs;
    }

    /** Completes after the leader's first look at the location, with lines for the report of a restore. */
    public CompletableFuture<List<String>> repeated() {
        return repeated;
    }

    /** Another leader may have written meanwhile. */
    void forget() {
        noted = Optional.empty();
    }

    /**
     * Compares the notes with the log, unless nothing has changed.
     *
     * @param own false for a trial copy, which only reads the notes of the original
     */
    void check(
            BackupRecord.Settings settings,
            boolean own,
            Function<BackupLocation, BackupStore> stores,
            Executor blocking) {
        if (running.isDone() && (settings.schedule().isPresent() || !repeated.isDone())) {
            running = CompletableFuture.runAsync(() -> look(settings, own && !epochs.isAdopting(), stores), blocking);
        }
    }

    private void look(BackupRecord.Settings settings, boolean writes, Function<BackupLocation, BackupStore> stores) {
        if (settings.schedule().isEmpty()) {
            giveUp("the cluster had no schedule of backups");
        } else if (writes ? !noted.equals(Optional.of(present(settings))) : !caughtUp) {
            try (BackupStore store = stores.apply(settings.schedule().get().location())) {
                compare(store, settings, writes);
            } catch (BackupException e) {
                LOG.debug("cannot compare revocations with the location; the next backup reports that", e);
                giveUp(e.getMessage() + ". It is revoked again as soon as the location answers");
            }
        }
    }

    private void giveUp(String why) {
        repeated.complete(rights.given().isEmpty() ? List.of() : List.of(UNKNOWN + why + "."));
    }

    private Noted present(BackupRecord.Settings settings) {
        return new Noted(
                settings,
                rights.given().stream().map(Revocations::digest).collect(Collectors.toCollection(TreeSet::new)),
                new TreeSet<>(rights.denied()));
    }

    private void compare(BackupStore store, BackupRecord.Settings settings, boolean writes) {
        String name = "slipway-" + settings.series() + ".revoked";
        Optional<Notes> stored =
                Optional.of(name).filter(store.list()::containsKey).flatMap(_ -> read(store, name));
        Optional<Long> epoch = writes
                ? new StoredEpochs(store)
                        .exchange(epochs)
                        .map(own -> own.began().toEpochMilli())
                : Optional.empty();
        if (writes && epoch.isEmpty()) {
            return;
        }
        Optional<Notes> own = stored.filter(notes -> epoch.equals(Optional.of(notes.epoch())));
        if (stored.isEmpty()) {
            giveUp("the location has no notes of it");
        } else if (own.isEmpty() && !caughtUp) {
            repeated.complete(repeat(stored.get()));
        }
        repeated.complete(List.of());
        caughtUp = true;
        if (writes) {
            Noted now = present(settings);
            Set<String> revoked = new TreeSet<>(stored.map(Notes::revoked).orElse(Set.of()));
            own.ifPresent(notes -> revoked.addAll(notes.given()));
            revoked.removeAll(now.given());
            if (stored.isPresent() || !now.given().isEmpty()) {
                store.put(name, JsonCodec.PLAIN.bytes(new Notes(epoch.get(), now.given(), revoked, now.denied())));
            }
            noted = Optional.of(now);
        }
    }

    /** A damaged file counts as none, so that the next change replaces it. */
    private static Optional<Notes> read(BackupStore store, String name) {
        try {
            return Optional.of(JsonCodec.PLAIN.read(store.get(name), Notes.class));
        } catch (IllegalArgumentException e) {
            LOG.warn("{} in the backup location is damaged: {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    private List<String> repeat(Notes notes) {
        Set<String> denied = rights.denied();
        notes.denied().stream().filter(entry -> !denied.contains(entry)).forEach(rights::deny);
        List<String> report = new ArrayList<>();
        for (Rights.Right right : rights.given()) {
            if (notes.revoked().contains(digest(right))) {
                report.add(revoke(right));
            }
        }
        report.forEach(line -> LOG.info("{}", line));
        return report;
    }

    private static String revoke(Rights.Right right) {
        try {
            right.revoke().run();
            return "Revoked again: " + right.name() + ".";
        } catch (CompletionException e) {
            if (e.getCause() instanceof HttpError refusal) {
                return "Works again, although it was revoked: " + right.name() + ". " + refusal.getMessage();
            }
            throw e;
        }
    }

    private static String digest(Rights.Right right) {
        return Sha256.of(right.name() + "\n" + right.version()).substring(0, DIGEST_LENGTH);
    }
}
