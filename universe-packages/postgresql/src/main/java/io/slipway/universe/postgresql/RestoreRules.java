package io.slipway.universe.postgresql;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides what a restore is asked for, whether it fits, and where a second recovery ends. Pure. */
final class RestoreRules {
    /** The server logs this before the commit at which it stops, followed by the number of the transaction. */
    static final String STOPS_BEFORE = "recovery stopping before (?:commit|abort) of transaction ";

    private static final List<String> TARGETS = List.of("time", "backup", "history", "from");
    private static final long WAL_ROOM_MB = 256;

    private RestoreRules() {}

    /**
     * The values of the plan, apart from its {@link Catalog#target}.
     *
     * @param from the service that has made the backups
     * @param copy whether the source is the node's {@link RestoredCopy}
     * @param check whether damaged data is refused
     */
    record Request(String from, boolean copy, boolean check) {}

    static Request request(Map<String, String> values, String service) {
        String from = values.getOrDefault("from", service).replaceFirst("^/", "");
        boolean copy = values.containsKey("copy");
        boolean known = values.entrySet().stream()
                .allMatch(one -> (!copy && TARGETS.contains(one.getKey()))
                        || (one.getKey() + "=" + one.getValue()).matches("pod=.*|copy=true|check=(true|false)"));
        if (!known || !from.matches("[a-z0-9-]+(/[a-z0-9-]+)*")) {
            throw new IllegalArgumentException(
                    "got " + values + ", expected time, backup or history, and optionally from=SERVICE"
                            + " and check=false; or copy=true");
        }
        return new Request(from, copy, !"false".equals(values.get("check")));
    }

    /** A full disk would stop the running database. */
    static void requireRoom(String work, long dataBytes, long freeBytes) {
        long neededMb = (dataBytes >> 20) + WAL_ROOM_MB;
        if (neededMb > freeBytes >> 20) {
            throw new IllegalStateException(
                    work + " needs " + neededMb + " MB beside the present data, and the disk has " + (freeBytes >> 20)
                            + " MB free. Make room, or restore a backup into a new service");
        }
    }

    /**
     * What a recovery has led to.
     *
     * @param invalid the databases that are partly dropped
     * @param lastCommit the time of the last transaction that it has replayed; empty if there was none
     */
    record Recovered(List<String> invalid, String lastCommit) {
        /**
         * A recovery to a time replays all up to the next commit. {@code DROP DATABASE} deletes its files before it
         * commits, so the recovery has to end directly after the commit before.
         */
        boolean wentTooFar(Catalog.Target target) {
            return !invalid.isEmpty()
                    && target.settings().stream().anyMatch(one -> one.startsWith("recovery_target_time="));
        }

        /** The settings with which a server stops before the last commit, and logs its number. */
        List<String> search() {
            return List.of(
                    "recovery_target_time=" + lastCommit,
                    "recovery_target_inclusive=off",
                    "recovery_target_action=shutdown");
        }
    }

    /** @param found the line that the search has logged; empty if there is no commit after the end of the backup */
    static List<String> exactTarget(Optional<String> found) {
        return List.of(found.map(line -> line.replaceFirst(STOPS_BEFORE + "(\\d+).*", "recovery_target_xid=$1"))
                .orElse("recovery_target=immediate"));
    }
}
