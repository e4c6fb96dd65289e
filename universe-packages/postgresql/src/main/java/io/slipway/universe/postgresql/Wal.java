package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Decides on the size of WAL files, and on the position at which a history begins. Pure. */
final class Wal {
    private static final int USUAL_MB = 16;
    private static final int MINUTES_KEPT = 1000;
    private static final int NIGHT_MINUTES = 480;
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    /** The primary goes on writing between the last look at its position and the switch. */
    private static final long MARGIN_MB = 1024;

    private Wal() {}

    /**
     * The archive takes a whole file each minute, and a slot may keep a quarter of the disk. A small disk needs small
     * files if a reader is to be away for a night.
     */
    static int segmentMb(int diskMb, boolean captured) {
        return captured ? Integer.highestOneBit(Math.max(1, Math.min(USUAL_MB, diskMb / 4 / MINUTES_KEPT))) : USUAL_MB;
    }

    /**
     * The warning for a service that got its reader later, and so has larger files than {@link #segmentMb} chooses.
     *
     * @param keptMb what a slot may keep; negative without a limit
     * @param switchSeconds after which a file with a write is finished; 0 if it is not
     */
    static Optional<String> shortAbsence(int diskMb, long segmentMb, long keptMb, long switchSeconds) {
        long minutes = keptMb / segmentMb * switchSeconds / 60;
        if (keptMb < 0 || switchSeconds == 0 || segmentMb <= segmentMb(diskMb, true) || minutes >= NIGHT_MINUTES) {
            return Optional.empty();
        }
        long enough = -Math.floorDiv(-NIGHT_MINUTES * 60L, Math.max(1, keptMb / segmentMb));
        return Optional.of("a reader of changes can lose its slot after " + minutes + " minutes away; raise node.disk,"
                + " or put archive_timeout=" + enough + " into postgresql.parameters, which lets the archive be that"
                + " many seconds behind");
    }

    /**
     * The first WAL file of a history. A reader of changes skips all that is before its stored position, and notices a
     * gap after it. So each history begins after all earlier ones. For those whose end was lost with their nodes, the
     * position also grows by 16 MB for each second of the calendar.
     *
     * @param reached the highest known position of other histories; 0 if none is known
     */
    static String firstFile(History history, ControlFile data, long reached) {
        long byTime = Duration.between(ORIGIN, history.began()).toSeconds() * USUAL_MB;
        long mb = Math.max(
                byTime, Math.max((data.position() >> 20) + 2L * data.segmentMb(), (reached >> 20) + MARGIN_MB));
        return String.format(Locale.ROOT, "%08X%08X%08X", 1, mb / 4096, mb % 4096 / data.segmentMb());
    }

    /** The highest position that Patroni has stored in these keys of etcd, for any history. */
    static long reached(Map<String, String> keys) {
        return keys.entrySet().stream()
                .filter(one -> one.getKey().matches("/service/\\w+/status"))
                .mapToLong(one -> Json.parse(one.getValue()).get("optime").number(0))
                .max()
                .orElse(0);
    }
}
