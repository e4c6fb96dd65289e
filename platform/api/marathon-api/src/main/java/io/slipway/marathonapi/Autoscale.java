package io.slipway.marathonapi;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the number of instances of an app follows its load; an addition to Marathon. The metric that needs the most
 * instances wins.
 *
 * @param min the fewest instances
 * @param max the most instances
 * @param cpu the target for the average use, in percent of what an instance has asked for
 * @param mem the target for the average use, in percent of what an instance has asked for
 * @param requestsPerInstance the target for the requests to one instance in a second
 * @param kafka the target for the lag of a consumer group
 * @param prometheus the target for the value of a query
 * @param schedule times with a higher minimum
 * @param warmUpSeconds how long an instance must be ready before its use counts
 * @param cooldownSeconds the least time between two changes; null for the default
 * @param up how it grows
 * @param down how it shrinks
 */
public record Autoscale(
        int min,
        int max,
        @Nullable Double cpu,
        @Nullable Double mem,
        @Nullable Double requestsPerInstance,
        @Nullable Lag kafka,
        @Nullable Query prometheus,
        List<Period> schedule,
        int warmUpSeconds,
        @Nullable Integer cooldownSeconds,
        Pace up,
        Pace down) {
    /** Each change stops all consumers of a group for a moment. */
    private static final int KAFKA_COOLDOWN_SECONDS = 180;

    /** Copies the list. */
    public Autoscale {
        schedule = List.copyOf(schedule);
    }

    /**
     * The messages that a consumer group has not read yet.
     *
     * @param service the id of the app of the Kafka package
     */
    public record Lag(PathId service, String topic, String group, double lagPerInstance) {}

    /**
     * A query with one value.
     *
     * @param total whether the value is work for all instances, of which one does {@code target}; otherwise it is an
     *     average that should be {@code target}
     */
    public record Query(String query, double target, boolean total) {}

    /** Which of two limits of the speed applies. */
    public enum Select {
        /** The one that allows the greater change. */
        MAX,
        /** The one that allows the smaller change. */
        MIN,
        /** There is no change in this direction. */
        DISABLED;

        /** As in JSON. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The changes in one direction.
     *
     * @param windowSeconds how long the metrics must ask for a change before it is made
     * @param instances the most instances in a period; 0 if only {@code percent} limits
     * @param percent the most in a period, in relation to the instances at its start; 0 if only {@code instances}
     *     limits
     */
    public record Pace(int windowSeconds, int instances, int percent, int periodSeconds, Select select) {
        /** The default of {@code up}. */
        public static final Pace UP = new Pace(0, 4, 100, 15, Select.MAX);

        /** The default of {@code down}. */
        public static final Pace DOWN = new Pace(300, 0, 100, 15, Select.MAX);
    }

    /**
     * A time of the week with a higher minimum.
     *
     * @param days on which it begins, such as {@code mon-fri} or {@code sat,sun}
     * @param to on the next day, unless it is after {@code from}
     */
    public record Period(String days, LocalTime from, LocalTime to, String timezone, int min) {
        private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

        /** The days; empty if their text is invalid. */
        Set<DayOfWeek> weekdays() {
            Set<DayOfWeek> all = EnumSet.noneOf(DayOfWeek.class);
            for (String range : days.toLowerCase(Locale.ROOT).split(",", -1)) {
                String[] ends = range.split("-", 2);
                int first = DAYS.indexOf(ends[0].strip());
                int last = DAYS.indexOf(ends[ends.length - 1].strip());
                if (first < 0 || last < 0) {
                    return Set.of();
                }
                for (int i = 0; i <= Math.floorMod(last - first, DAYS.size()); i++) {
                    all.add(DayOfWeek.of(first + 1).plus(i));
                }
            }
            return all;
        }

        /** Whether the clocks of its time zone show a time in it. */
        public boolean contains(Instant now) {
            ZonedDateTime local = now.atZone(ZoneId.of(timezone));
            boolean begun = !local.toLocalTime().isBefore(from) && weekdays().contains(local.getDayOfWeek());
            boolean beforeEnd = local.toLocalTime().isBefore(to);
            return to.isAfter(from)
                    ? begun && beforeEnd
                    : begun
                            || (beforeEnd
                                    && weekdays().contains(local.getDayOfWeek().minus(1)));
        }

        /** For messages. */
        public String text() {
            return days + " " + from + "-" + to + " " + timezone;
        }
    }

    /** The least time between two changes. */
    public Duration cooldown() {
        return Duration.ofSeconds(
                cooldownSeconds != null ? cooldownSeconds : kafka != null ? KAFKA_COOLDOWN_SECONDS : 0);
    }

    /** Whether an app with this many instances was stopped by a user, so that it is left alone. */
    public boolean isPausedAt(int instances) {
        return instances == 0 && min > 0;
    }
}
