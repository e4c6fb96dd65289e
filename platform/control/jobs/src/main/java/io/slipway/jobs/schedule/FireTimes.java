package io.slipway.jobs.schedule;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a cron expression fires in a time zone. When clocks change:
 *
 * <ul>
 *   <li>A local time that does not exist is replaced by the first one that does: a run at 02:30 starts at 03:00.
 *   <li>Of a local time that exists twice, only the first one counts.
 *   <li>Where the expression fires every hour or more often, elapsed time counts instead: lost times are left out, and
 *       repeated ones fire twice.
 * </ul>
 *
 * <p>Immutable.
 */
public final class FireTimes {
    /** Enough for the longest pause of an expression, with two changes of the clocks each year. */
    private static final int CHANGES_MAX = 250;

    private final CronExpression cron;
    private final ZoneRules rules;

    /** The times of {@code cron} in {@code zone}. */
    public FireTimes(CronExpression cron, ZoneId zone) {
        this.cron = cron;
        this.rules = zone.getRules();
    }

    /** The first time after {@code after}; empty if there is none in the next 100 years. */
    public Optional<Instant> next(Instant after) {
        Instant from = after.plusNanos(1);
        for (int change = 0; change < CHANGES_MAX; change++) {
            if (endsGapWithTime(from)) {
                return Optional.of(from);
            }
            ZoneOffset offset = rules.getOffset(from);
            ZoneOffsetTransition end = rules.nextTransition(from);
            Optional<Instant> found = next(LocalDateTime.ofInstant(from, offset), offset, end);
            if (found.isPresent() || end == null) {
                return found;
            }
            from = end.getInstant();
        }
        return Optional.empty();
    }

    /** The first time from {@code from} until the clocks change. */
    private Optional<Instant> next(LocalDateTime from, ZoneOffset offset, @Nullable ZoneOffsetTransition end) {
        LocalDateTime search = from;
        while (true) {
            Optional<LocalDateTime> local = cron.next(search);
            if (local.isEmpty()
                    || (end != null && !local.get().toInstant(offset).isBefore(end.getInstant()))) {
                return Optional.empty();
            }
            if (!isRepeated(local.get(), offset)
                    || cron.isHourlyAround(local.get().getHour())) {
                return Optional.of(local.get().toInstant(offset));
            }
            search = local.get().plusMinutes(1);
        }
    }

    /** Whether this local time exists twice, and this is the second one. */
    private boolean isRepeated(LocalDateTime local, ZoneOffset offset) {
        List<ZoneOffset> offsets = rules.getValidOffsets(local);
        return offsets.size() == 2 && offset.equals(offsets.get(1));
    }

    /** Whether a gap in local time ends at {@code time}, and the expression selects a time in it. */
    private boolean endsGapWithTime(Instant time) {
        ZoneOffsetTransition gap = rules.nextTransition(time.minusNanos(1));
        if (gap == null || !gap.isGap() || !gap.getInstant().equals(time)) {
            return false;
        }
        Optional<LocalDateTime> lost = cron.next(gap.getDateTimeBefore());
        while (lost.isPresent() && lost.get().isBefore(gap.getDateTimeAfter())) {
            if (!cron.isHourlyAround(lost.get().getHour())) {
                return true;
            }
            lost = cron.next(lost.get().plusMinutes(1));
        }
        return false;
    }

    /** The next {@code count} times after {@code after}, or fewer if there are no more. */
    public List<Instant> next(Instant after, int count) {
        List<Instant> times = new ArrayList<>();
        Optional<Instant> time = next(after);
        while (time.isPresent() && times.size() < count) {
            times.add(time.get());
            time = next(time.get());
        }
        return times;
    }

    /**
     * The last {@code count} times after {@code after} and not after {@code until}, in order. Takes about as long
     * whether there are a hundred such times or a million.
     */
    public List<Instant> last(Instant after, Instant until, int count) {
        if (!after.isBefore(until)) {
            return List.of();
        }
        long minutes = 2L * count;
        while (true) {
            Instant begin = until.minusSeconds(60 * minutes);
            boolean all = !begin.isAfter(after);
            Deque<Instant> times = new ArrayDeque<>();
            Optional<Instant> time = next(all ? after : begin);
            while (time.isPresent() && !time.get().isAfter(until)) {
                if (times.size() == count) {
                    times.removeFirst();
                }
                times.addLast(time.get());
                time = next(time.get());
            }
            if (all || times.size() == count) {
                return List.copyOf(times);
            }
            minutes *= 4;
        }
    }
}
