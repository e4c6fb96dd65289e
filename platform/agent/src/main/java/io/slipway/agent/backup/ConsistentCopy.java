package io.slipway.agent.backup;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Saves the files of a volume as they were at one moment, so that a database starts from them as after a power failure.
 * If files change during a pass, further passes catch up, and a last one runs while the tasks are paused. Blocks.
 */
final class ConsistentCopy {
    private static final int LIVE_PASSES = 3;
    private static final int PAUSED_PASSES = 2;

    /** After a pass of this length, little is left for the pause. */
    private static final Duration SHORT = Duration.ofSeconds(5);

    private final Restic restic;
    private final Selection files;
    private final Clock clock;
    private final List<String> drafts = new ArrayList<>();
    private Optional<String> parent;
    private Duration paused = Duration.ZERO;

    /** @param parent the newest backup */
    ConsistentCopy(Restic restic, Selection files, Optional<String> parent, Clock clock) {
        this.restic = restic;
        this.files = files;
        this.parent = parent;
        this.clock = clock;
    }

    /** Returns the snapshots of the passes that were not consistent. */
    List<String> drafts() {
        return drafts;
    }

    Duration paused() {
        return paused;
    }

    /** Returns a consistent pass, or fails. */
    Restic.Pass take(Supplier<List<VolumeUser>> users, Duration pause) throws IOException {
        Restic.Pass last;
        long nanos;
        boolean caughtUp;
        do {
            long start = clock.nanoTime();
            last = pass();
            nanos = clock.nanoTime() - start;
            caughtUp = nanos < Math.min(SHORT.toNanos(), pause.toNanos());
        } while (!last.consistent() && !caughtUp && drafts.size() < LIVE_PASSES);
        if (!last.consistent() && !pause.isZero() && nanos > 2 * pause.toNanos()) {
            throw new IOException(tooSlow(pause)); // a pause would stop the tasks in vain
        }
        // A task that starts during a pause spoils that pass.
        for (int i = 0; i < PAUSED_PASSES && !last.consistent() && !pause.isZero(); i++) {
            last = pausedPass(users.get(), pause);
        }
        if (last.consistent()) {
            return last;
        }
        if (!last.errors().isEmpty()) {
            throw new IOException("restic cannot read all files: " + last.errors());
        }
        throw new IOException(
                pause.isZero()
                        ? "its files keep changing, and backup.pause is 0; allow a pause, or save only a dump"
                        : "its files have changed while its tasks were paused, so something else writes to it");
    }

    private static String tooSlow(Duration limit) {
        return "its changes cannot be saved within a pause of " + limit.toSeconds()
                + " s; raise backup.pause, or save a dump with backup.before and backup.only";
    }

    private Restic.Pass pausedPass(List<VolumeUser> users, Duration limit) throws IOException {
        long start = clock.nanoTime();
        try {
            return TimeLimit.of(limit, tooSlow(limit), () -> {
                for (VolumeUser user : users) {
                    user.container().freezer().freeze();
                }
                return pass();
            });
        } finally {
            users.forEach(user -> user.container().freezer().thaw());
            paused = paused.plusNanos(clock.nanoTime() - start);
        }
    }

    private Restic.Pass pass() throws IOException {
        Restic.Pass pass = restic.pass(files, parent);
        parent = Optional.of(pass.id());
        if (!pass.consistent()) {
            drafts.add(pass.id());
        }
        return pass;
    }
}
