package io.slipway.backups;

import io.slipway.backups.store.BackupStore;
import io.slipway.http.HttpError;
import io.slipway.json.JsonCodec;
import io.slipway.membership.epoch.Epoch;
import io.slipway.runtime.files.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The notes of revoked access in one place. A leader that finds those of another epoch revokes the same, and then
 * continues them. One thread at a time uses it; the calls block.
 */
final class RevocationNotes {
    private static final Logger LOG = LoggerFactory.getLogger(RevocationNotes.class);
    private static final int DIGEST_LENGTH = 24;

    private final Rights rights;
    private volatile Optional<Noted> noted = Optional.empty();
    private volatile boolean caughtUp;

    /**
     * The file. It names rights by digests, because it is not encrypted.
     *
     * @param epoch when the epoch of its writer began, in milliseconds
     */
    private record Notes(long epoch, Set<String> given, Set<String> revoked, Set<String> denied) {}

    /** What this leader has last written, and where. */
    private record Noted(String place, Set<String> given, Set<String> denied) {}

    /**
     * Where the file is.
     *
     * @param address of the store
     * @param epoch this master's, as far as the store knows no later one
     */
    record Place(
            String address, String name, Supplier<BackupStore> store, Function<BackupStore, Optional<Epoch>> epoch) {}

    RevocationNotes(Rights rights) {
        this.rights = rights;
    }

    /** Another leader may have written meanwhile. */
    void forget() {
        noted = Optional.empty();
    }

    /** Revokes what the notes name, once. Returns the lines for a report; empty if there are no notes to apply. */
    Optional<List<String>> apply(Place place) {
        if (caughtUp) {
            return Optional.empty();
        }
        try (BackupStore store = place.store().get()) {
            Optional<List<String>> report = read(store, place.name()).map(this::repeat);
            caughtUp = true;
            return report;
        }
    }

    /** Adds what has been revoked since the last call. */
    void update(Place place) {
        if (noted.equals(Optional.of(present(place)))) {
            return;
        }
        try (BackupStore store = place.store().get()) {
            place.epoch()
                    .apply(store)
                    .ifPresent(epoch -> write(store, place, epoch.began().toEpochMilli()));
        }
    }

    private void write(BackupStore store, Place place, long epoch) {
        Optional<Notes> stored = read(store, place.name());
        stored.filter(notes -> notes.epoch() != epoch && !caughtUp).ifPresent(this::repeat);
        caughtUp = true;
        Noted now = present(place);
        Set<String> revoked = new TreeSet<>(stored.map(Notes::revoked).orElse(Set.of()));
        stored.filter(notes -> notes.epoch() == epoch).ifPresent(notes -> revoked.addAll(notes.given()));
        revoked.removeAll(now.given());
        if (stored.isPresent() || !now.given().isEmpty()) {
            store.put(place.name(), JsonCodec.PLAIN.bytes(new Notes(epoch, now.given(), revoked, now.denied())));
        }
        noted = Optional.of(now);
    }

    private Noted present(Place place) {
        return new Noted(
                place.address() + "/" + place.name(),
                rights.given().stream().map(RevocationNotes::digest).collect(Collectors.toCollection(TreeSet::new)),
                new TreeSet<>(rights.denied()));
    }

    /** A damaged file counts as none, so that the next change replaces it. */
    private static Optional<Notes> read(BackupStore store, String name) {
        try {
            return store.list().containsKey(name)
                    ? Optional.of(JsonCodec.PLAIN.read(store.get(name), Notes.class))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            LOG.warn("{} is damaged: {}", name, e.getMessage());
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
