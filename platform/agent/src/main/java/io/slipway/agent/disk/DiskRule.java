package io.slipway.agent.disk;

import io.slipway.runtime.health.Space;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides for one disk when to measure at once, and which tasks to stop. Pure; for one thread.
 *
 * <ul>
 *   <li>A task is stopped when it exceeds a strict claim.
 *   <li>The disk is low with less than 1.5 times its {@linkplain Space#reserveBytes reserve}: old sandboxes have been
 *       deleted by then, and the node still takes tasks. Of the claims that grow, the one furthest over its size is
 *       stopped. It must be over by half of the reserve, because something else may be filling the disk.
 *   <li>A stop frees nothing at once. So the next one needs the free space to go on falling after the task has ended.
 * </ul>
 */
final class DiskRule {
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration LOW_GRACE = Duration.ofSeconds(1);

    private long mostFree;
    private boolean wasLow;
    private long stopBelow = Long.MAX_VALUE;

    /**
     * The latest measurement of a claim.
     *
     * @param grows whether it is more than the one before
     * @param stopped whether its tasks are being stopped for their disk
     */
    record Use(DiskClaim claim, long bytes, boolean grows, boolean stopped) {
        long excess() {
            return bytes - claim.sizeBytes();
        }
    }

    /** @param maxGrace the task goes on writing during its grace period */
    record Stop(DiskClaim claim, String message, Duration maxGrace) {}

    /** Whether all claims must be measured now: the disk has become low, or has lost an eighth of its free space. */
    boolean isUrgent(Space disk) {
        boolean urgent = (isLow(disk) && !wasLow) || disk.freeBytes() < mostFree - mostFree / 8;
        wasLow = isLow(disk);
        mostFree = urgent ? disk.freeBytes() : Math.max(mostFree, disk.freeBytes());
        return urgent;
    }

    /**
     * The stops that are due. They are repeated until the tasks have ended, so that the grace can shrink.
     *
     * @param complete false while urgent measurements are under way, without which the wrong task could be chosen
     */
    List<Stop> decide(Space disk, List<Use> uses, boolean complete) {
        boolean low = isLow(disk);
        List<Stop> stops = new ArrayList<>();
        uses.stream()
                .filter(use -> use.stopped() || use.claim().isExceededBy(use.bytes()))
                .forEach(use ->
                        stops.add(new Stop(use.claim(), exceeded(use.claim(), use.bytes()), low ? LOW_GRACE : GRACE)));
        if (low && complete && stops.isEmpty() && disk.freeBytes() < stopBelow) {
            String cause = "stopped, because the node's disk has only " + (disk.freeBytes() >> 20)
                    + " MiB left, and this task is furthest over its size: ";
            uses.stream()
                    .filter(use -> use.grows() && use.excess() >= disk.reserveBytes() / 2)
                    .max(Comparator.comparingLong(Use::excess))
                    .ifPresent(use ->
                            stops.add(new Stop(use.claim(), cause + use.claim().describe(use.bytes()), LOW_GRACE)));
        }
        if (!low) {
            stopBelow = Long.MAX_VALUE;
        } else if (!stops.isEmpty()) {
            stopBelow = disk.freeBytes() - Math.min(disk.reserveBytes(), disk.freeBytes()) / 8;
        }
        return stops;
    }

    static String exceeded(DiskClaim claim, long bytes) {
        return "disk limit exceeded: " + claim.describe(bytes);
    }

    private static boolean isLow(Space disk) {
        return disk.freeBytes() < disk.reserveBytes() * 3 / 2;
    }
}
