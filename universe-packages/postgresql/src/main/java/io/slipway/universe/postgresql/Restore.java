package io.slipway.universe.postgresql;

import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The plan {@code restore}. It recovers and checks a backup beside the present data, and only then makes that the new
 * {@link History} of all nodes. So one that fails changes nothing. It needs etcd, but no running database.
 */
record Restore(
        DataFolders folders,
        Role role,
        Etcd etcd,
        BackRest backRest,
        ServiceSecrets secrets,
        Sql sql,
        Arrival arrival,
        Clock clock) {
    /** The key with the id of a replaced history whose last commits may not be in the archive. */
    static final String UNARCHIVED = "/unarchived";

    String run(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        RestoreRules.Request request =
                RestoreRules.request(values, folders.node().service());
        try {
            if (request.copy()) {
                return fromCopy(present(), progress);
            }
            BackRest source = source(request.from());
            Catalog.Target target = catalog(source, request.from()).target(values, clock.now());
            History before = present();
            History next = before.next(clock.now(), target.base().history().version());
            progress.report(0, 2, "stages");
            archiveLatest();
            BackRest repository = source.having(request.from(), target.base()::equals).stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "the backup " + target.base().name() + " has just expired"));
            prepare(
                    request,
                    new Recovery(repository, request.from(), target, new Candidate(folders, sql, next)),
                    before);
            return "restored from the backup " + target.base().name() + switchTo(before, next, progress);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A service that shares the option {@code backup.key} with the other one needs no further secret. */
    private BackRest source(String service) {
        return service.equals(secrets.service())
                ? backRest
                : secrets.password(sourceKey()).map(backRest::withKey).orElse(backRest);
    }

    private String sourceKey() {
        return secrets.service() + "/source-backup-key";
    }

    private Catalog catalog(BackRest source, String service) {
        backRest.requireOn();
        try {
            return source.wholeCatalog(service);
        } catch (IllegalStateException e) {
            throw service.equals(secrets.service())
                    ? e
                    : new IllegalStateException(
                            e.getMessage() + ". The secret " + sourceKey()
                                    + " must have the key of that service: slipway" + " secret get " + service
                                    + "/backup-key | slipway secret create " + sourceKey(),
                            e);
        }
    }

    private History present() throws InterruptedException {
        if (!Retry.every(Arrival.POLL)
                .within(clock, Duration.ofMinutes(2))
                .await(() -> role.state().isPresent())) {
            throw new IllegalStateException(
                    folders.node().name() + " has not joined the service; its log says what it waits for."
                            + " -p pod=NODE restores on another node");
        }
        return role.fresh().history();
    }

    private String fromCopy(History before, NodeOperation.Progress progress) throws IOException, InterruptedException {
        RestoredCopy copy = new RestoredCopy(folders);
        History next = before.next(clock.now(), copy.history().version());
        folders.deleteAfter(before);
        copy.recover(sql, next, Wal.reached(etcd.all()));
        copy.moveTo(next);
        RestoredCopy.releaseAll(etcd);
        return "restored from the copy on " + folders.node().name() + switchTo(before, next, progress);
    }

    private void prepare(RestoreRules.Request request, Recovery recovery, History before) throws IOException {
        Candidate candidate = recovery.candidate();
        folders.deleteAfter(before);
        RestoreRules.requireRoom("the restore", recovery.target().base().dataBytes(), folders.freeBytes());
        try {
            recovery.run();
            if (request.check()) {
                check(candidate);
            }
            candidate.finish(Wal.reached(etcd.all()));
        } catch (IOException | RuntimeException e) {
            folders.deleteAfter(before);
            throw e;
        }
    }

    private static void check(Candidate candidate) throws IOException {
        try {
            candidate.check();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "the recovered data is damaged, and nothing was changed. Choose an earlier time or backup,"
                            + " or accept the damage with -p check=false. " + e.getMessage(),
                    e);
        }
    }

    private String switchTo(History before, History next, NodeOperation.Progress progress) throws InterruptedException {
        boolean archived = backRest.isOn() && archiveLatest();
        if (!archived) {
            etcd.put(UNARCHIVED, before.id());
        }
        if (!etcd.replace(History.KEY, Optional.of(before.text()), next.text())) {
            throw new IllegalStateException("another restore has ended meanwhile; this one has changed nothing");
        }
        progress.report(1, 2, "stages");
        arrival.await(next);
        return "; the data before is the history " + before.id()
                + (archived
                        ? ""
                        : ". Its end is not archived, so the volumes keep it in the folder " + DataFolders.REPLACED)
                + arrival.adviceForReaders();
    }

    /** Returns whether the archive has all commits up to now. */
    private boolean archiveLatest() throws InterruptedException {
        try {
            ClusterState state = role.fresh();
            String file = sql.atPrimary(state, Sql.COMMIT_NOW + " SELECT pg_walfile_name(pg_switch_wal() - 1);")
                    .get(1);
            String waiting = "SELECT name FROM pg_ls_archive_statusdir() WHERE name = " + Sql.text(file + ".ready");
            return Retry.every(Arrival.POLL)
                    .within(clock, Duration.ofMinutes(1))
                    .await(() -> sql.atPrimary(state, waiting).isEmpty());
        } catch (IllegalStateException e) {
            System.err.println("restoring without the newest WAL: " + e.getMessage());
            return false;
        }
    }
}
