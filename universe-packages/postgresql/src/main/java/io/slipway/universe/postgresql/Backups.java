package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes backups while this node is the primary: by the schedule, and when a plan orders one on any node. Orders and
 * outcomes are in etcd, so they outlast a failover. One thread calls {@link #round}.
 */
record Backups(DataFolders folders, Role role, Etcd etcd, BackRest backRest, Sql sql, Schedule schedule, Clock clock) {
    private static final String ORDER = "/backup/order";
    private static final String OUTCOME = "/backup/outcome";
    private static final Duration CHECK_EVERY = Duration.ofMinutes(5);

    /**
     * The last look at the repository.
     *
     * @param order the last one that was carried out
     * @param by the history, its timeline and the process of the primary
     * @param backup the name of the newest backup
     * @param failure empty after a success
     */
    record Outcome(String order, String by, Instant at, String backup, Instant finished, String failure) {
        static Outcome of(Json json) {
            return new Outcome(
                    json.get("order").text(""),
                    json.get("by").text(""),
                    Instant.ofEpochSecond(json.get("at").number(0)),
                    json.get("backup").text(""),
                    Instant.ofEpochSecond(json.get("finished").number(0)),
                    json.get("failure").text(""));
        }

        /** The archive may have a gap after a failure, a failover or a time without backups. Only a backup ends it. */
        boolean isContinuedBy(String primary) {
            return by.equals(primary) && failure.isEmpty();
        }

        Json json() {
            return Json.object()
                    .with("order", order)
                    .with("by", by)
                    .with("at", at.getEpochSecond())
                    .with("backup", backup)
                    .with("finished", finished.getEpochSecond())
                    .with("failure", failure);
        }
    }

    Outcome outcome() {
        return Outcome.of(Json.parse(etcd.get(OUTCOME).orElse("{}")));
    }

    void round() {
        if (!backRest.isOn() || !role.isPrimary()) {
            return;
        }
        ClusterState state = role.fresh();
        History history = state.history();
        Outcome last = outcome();
        String order = etcd.get(ORDER).orElse("");
        boolean ordered = !order.equals(last.order);
        String by = history.id() + " " + state.requirePrimary().timeline() + " "
                + folders.node().name() + " "
                + ProcessHandle.current().info().startInstant().orElse(Instant.EPOCH);
        if (!folders.serves(history)
                || (!ordered && by.equals(last.by) && last.at.plus(CHECK_EVERY).isAfter(clock.now()))) {
            return;
        }
        try {
            Catalog.Backup newest =
                    backUp(state, ordered || !last.isContinuedBy(by), ordered && order.startsWith("full"));
            etcd.put(
                    OUTCOME,
                    new Outcome(order, by, clock.now(), newest.name(), newest.finished(), "")
                            .json()
                            .toString());
        } catch (IllegalStateException e) {
            if (folders.serves(history) && !folders.isStandby(history)) { // otherwise the next primary repeats it
                etcd.put(
                        OUTCOME,
                        new Outcome(order, by, clock.now(), last.backup, last.finished, String.valueOf(e.getMessage()))
                                .json()
                                .toString());
            }
            throw e;
        }
    }

    private Catalog.Backup backUp(ClusterState state, boolean needed, boolean full) {
        History history = state.history();
        String service = folders.node().service();
        Predicate<Catalog.Backup> own = one -> one.history().equals(history);
        Catalog before = backRest.catalog(service);
        Optional<Catalog.Backup> recent =
                before.last(own).filter(one -> !needed && !schedule.isDue(one.started(), clock.now()));
        if (recent.isPresent()) {
            return recent.get();
        }
        new Preflight(folders).requireBackRest(history);
        backRest.run(service, history.id(), folders.of(history), "stanza-create");
        sql.atPrimary(state, Sql.COMMIT_NOW);
        backRest.run(
                service,
                history.id(),
                folders.of(history),
                "backup",
                full || before.needsFull(history, clock.now()) ? "--type=full" : "--type=diff");
        return backRest.catalog(service)
                .last(own)
                .orElseThrow(() -> new IllegalStateException("the new backup is not in the location"));
    }

    /** The plan {@code backup}. */
    String order(Map<String, String> values) throws InterruptedException {
        backRest.requireOn();
        String type = values.getOrDefault("type", "differential");
        if (!type.matches("full|differential")) {
            throw new IllegalArgumentException("type is '" + type + "', expected full or differential");
        }
        String order = type + " " + Ids.secure().hex(8);
        etcd.put(ORDER, order);
        Retry.every(Duration.ofSeconds(1)).await(() -> isDone(order));
        Outcome outcome = outcome();
        if (!outcome.failure.isEmpty()) {
            throw new IllegalStateException(outcome.failure);
        }
        return "made the backup " + outcome.backup;
    }

    private boolean isDone(String order) {
        try {
            return outcome().order.equals(order);
        } catch (IllegalStateException e) {
            return false; // etcd elects a leader
        }
    }

    /** The plan {@code delete-backups}. */
    String delete(Map<String, String> values) {
        String history = values.getOrDefault("history", "");
        String service = folders.node().service();
        String present = role.fresh().history().id();
        List<String> earlier = backRest.wholeCatalog(service).backups().stream()
                .map(one -> one.history().id())
                .filter(id -> !id.equals(present))
                .distinct()
                .toList();
        if (!earlier.contains(history)) {
            throw new IllegalArgumentException(
                    "history is '" + history + "', expected one of the earlier histories: " + earlier);
        }
        for (BackRest one :
                backRest.having(service, backup -> backup.history().id().equals(history))) {
            one.run(service, history, folders.node().volume(), "stop");
            one.run(service, history, folders.node().volume(), "stanza-delete", "--force");
        }
        return "deleted the backups of the history " + history;
    }
}
