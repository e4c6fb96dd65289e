package io.slipway.dns.copy;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.json.JsonException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent's copy of all names, for times without masters. A file keeps it for the next process. Thread-safe. */
public final class SavedZone implements FeedFollower.Copy, Names, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SavedZone.class);
    /** Between two writes, so that a large zone that changes all the time costs little. */
    private static final Duration PAUSE_PER_ENTRY = Duration.ofMillis(1);

    /** It resolves no hosts: the masters have done that. */
    private final Directory directory = new Directory(host -> List.of(), work -> {});

    private final Names names = Names.of(directory);
    private final Path file;
    private final Clock clock;
    private String version = "";
    private Zone saved = Zone.EMPTY;
    private long nextSaveNanos;

    /** Starts with the content of the file. Blocks. */
    public SavedZone(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.nextSaveNanos = clock.nanoTime();
        directory.markComplete();
        try {
            if (Files.exists(file)) {
                saved = ZonePage.read(Zone.EMPTY, Files.readAllBytes(file)).zone();
                directory.change(none -> saved);
            }
        } catch (IOException | UncheckedIOException | JsonException e) {
            LOG.warn("cannot read {}: {}; names come from the leader", file, e.getMessage());
        }
    }

    @Override
    public CompletableFuture<Found> find(String name) {
        return directory.zone().entries().isEmpty()
                ? CompletableFuture.failedFuture(new IOException("no master has sent all names"))
                : names.find(name);
    }

    @Override
    public synchronized boolean isWanted() {
        // Called before each attempt, so the last changes are also saved when no master answers any more.
        if (clock.nanoTime() - nextSaveNanos >= 0) {
            save();
        }
        return true;
    }

    @Override
    public synchronized HttpRequest request() {
        return HttpRequest.get(ZoneFeed.PATH + "?since=" + version);
    }

    @Override
    public synchronized void accept(byte[] bytes) {
        ZonePage page = ZonePage.read(directory.zone(), bytes);
        version = page.version();
        directory.change(before -> page.zone());
    }

    private void save() {
        Zone zone = directory.zone();
        if (zone.equals(saved)) {
            return;
        }
        Duration pause = PAUSE_PER_ENTRY.multipliedBy(zone.entries().size());
        try {
            WholeFile.replace(file, ZonePage.write(Optional.empty(), zone, ""));
            saved = zone;
        } catch (IOException e) {
            LOG.warn("cannot save the names in {}: {}", file, e.toString());
            pause = pause.plusMinutes(1);
        }
        nextSaveNanos = clock.nanoTime() + pause.toNanos();
    }

    @Override
    public synchronized void close() {
        save();
    }
}
