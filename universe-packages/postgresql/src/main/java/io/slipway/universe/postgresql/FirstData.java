package io.slipway.universe.postgresql;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the data with which the founder of an etcd begins: its own, a restored copy, or new data. For one thread. */
final class FirstData {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final DataFolders folders;
    private final Etcd etcd;
    private final Sql sql;
    private final boolean backups;
    private final Clock clock;
    private @Nullable IllegalStateException failure;
    private long failedAt;

    FirstData(DataFolders folders, Etcd etcd, Sql sql, boolean backups, Clock clock) {
        this.folders = folders;
        this.etcd = etcd;
        this.sql = sql;
        this.backups = backups;
        this.clock = clock;
    }

    /** Damaged data stays the data of the service, which is down until it is restored. */
    History provide() throws IOException {
        Optional<History> own = folders.recorded().filter(history -> Files.exists(folders.of(history)));
        RestoredCopy copy = new RestoredCopy(folders);
        if (own.isPresent() && (folders.has(own.get()) || !copy.exists())) {
            return own.get();
        }
        if (failure != null && clock.nanoTime() - failedAt < RETRY_AFTER.toNanos()) {
            throw failure;
        }
        try {
            return copy.exists() ? adopt(copy) : create();
        } catch (IllegalStateException e) {
            failure = e;
            failedAt = clock.nanoTime();
            throw e;
        }
    }

    private History adopt(RestoredCopy copy) throws IOException {
        History next = copy.history().next(clock.now(), copy.history().version());
        copy.recover(sql, next, 0);
        RestoredCopy.releaseAll(etcd);
        folders.use(next); // first, so that a crash leaves either the copy or known data
        copy.moveTo(next);
        return next;
    }

    private History create() throws IOException {
        NodeSettings node = folders.node();
        boolean captured = !node.capture().isEmpty();
        History first = History.first(
                clock.now(), folders.programs().version(folders.programs().server()));
        folders.create(first, sql.password(), true, Wal.segmentMb(node.diskMb(), captured));
        try {
            if (backups) {
                new Preflight(folders).requireBackRest(first);
            }
            if (captured) {
                new Candidate(folders, sql, first).finish(0); // a reader may know an earlier service of this name
            }
        } catch (IllegalStateException e) {
            folders.delete(first.id()::equals);
            throw e;
        }
        folders.use(first);
        return first;
    }
}
