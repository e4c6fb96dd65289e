package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The id of an instance: {@code <app id with / as _>.instance-<time-based uuid>}. The UUID is stored as a number,
 * because a master holds, compares and reads up to a million ids.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/task-handling.html">Marathon: instance and task ids</a>
 */
public final class InstanceId implements Comparable<InstanceId> {
    private static final List<String> KINDS = List.of("instance-", "marathon-");
    private static final String TASK = "._app";
    private static final int INCARNATION_DIGITS = 9;
    /** 100 ns steps from the start of the Gregorian calendar to 1970, as RFC 9562 counts time. */
    private static final long GREGORIAN_TICKS = 0x01B2_1DD2_1381_4000L;

    private static final int UUID_LENGTH = 36;

    /** The text before the UUID, or the whole text if it does not end in a UUID. */
    private final String prefix;

    /** The UUID; both are 0 without one. */
    private final long high;

    private final long low;

    /** @throws IllegalArgumentException when the format is wrong */
    public InstanceId(String value) {
        if (!isOne(value)) {
            throw new IllegalArgumentException(
                    "instance id '" + value + "': expected <app id with / as _>.instance-<uuid>");
        }
        int end = value.length() - UUID_LENGTH;
        boolean ends = end > 0 && isUuid(value, end);
        prefix = ends ? value.substring(0, end) : value;
        high = ends ? hex(value, end, end + 18) : 0;
        low = ends ? hex(value, end + 19, end + UUID_LENGTH) : 0;
    }

    private InstanceId(String prefix, long high, long low) {
        this.prefix = prefix;
        this.high = high;
        this.low = low;
    }

    /**
     * Creates an id from a prefix and the rest. Ids with the same prefix share its text.
     *
     * @throws IllegalArgumentException when both together are not an id
     */
    public static InstanceId of(String prefix, String behind) {
        if (behind.length() != UUID_LENGTH || !isUuid(behind, 0) || !isOne(prefix, UUID_LENGTH)) {
            return new InstanceId(prefix + behind);
        }
        return new InstanceId(prefix, hex(behind, 0, 18), hex(behind, 19, UUID_LENGTH));
    }

    /** Not a regular expression, because a million ids are read when a master starts. */
    private static boolean isOne(String value) {
        return isOne(value, 0);
    }

    /** @param more how many characters follow */
    private static boolean isOne(String value, int more) {
        int dot = value.lastIndexOf('.');
        if (dot < 1) {
            return false;
        }
        for (String kind : KINDS) {
            if (value.startsWith(kind, dot + 1) && value.length() + more > dot + 1 + kind.length()) {
                return true;
            }
        }
        return false;
    }

    /** Whether there is a UUID in the format of {@link UUID} at {@code begin}. The zero UUID is not accepted. */
    private static boolean isUuid(String text, int begin) {
        boolean zero = true;
        for (int i = 0; i < UUID_LENGTH; i++) {
            char c = text.charAt(begin + i);
            boolean dash = i == 8 || i == 13 || i == 18 || i == 23;
            if (dash ? c != '-' : (c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
            zero &= dash || c == '0';
        }
        return !zero;
    }

    private static long hex(String text, int begin, int end) {
        long number = 0;
        for (int i = begin; i < end; i++) {
            char c = text.charAt(i);
            if (c != '-') {
                number = number << 4 | (c <= '9' ? c - '0' : c - 'a' + 10);
            }
        }
        return number;
    }

    /** The common prefix of all instance ids of {@code app}. */
    public static String prefix(PathId app) {
        return app.safe() + '.' + KINDS.get(0);
    }

    /** Generates an id for a new instance of {@code app} from the time and random bits (RFC 9562 section 5.1). */
    public static InstanceId generate(PathId app, Instant now, RandomGenerator random) {
        return generate(prefix(app), now, random);
    }

    /** Generates an id for a new instance of the app with this {@code prefix}. */
    public static InstanceId generate(String prefix, Instant now, RandomGenerator random) {
        long ticks = now.toEpochMilli() * 10_000 + random.nextInt(10_000) + GREGORIAN_TICKS;
        long high = (ticks << 32) | ((ticks >>> 16) & 0xFFFF_0000L) | 0x1000L | ((ticks >>> 48) & 0x0FFFL);
        long low = 0x8000_0000_0000_0000L | (random.nextLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x0100_0000_0000L;
        return new InstanceId(prefix, high, low);
    }

    private boolean isPlain() {
        return low == 0 && high == 0;
    }

    /** The text; built at each call. */
    public String value() {
        return isPlain() ? prefix : prefix + new UUID(high, low);
    }

    /** The text after {@code begin}; null if the id does not start with it. */
    public @Nullable String behind(String begin) {
        if (!isPlain() && prefix.equals(begin)) {
            return new UUID(high, low).toString();
        }
        String value = value();
        return value.startsWith(begin) ? value.substring(begin.length()) : null;
    }

    /** Parses a task id into instance and incarnation; empty when this scheduler did not create the id. */
    public static Optional<Ref> ofTask(TaskId taskId) {
        String task = taskId.value();
        int end = task.lastIndexOf(TASK);
        if (end < 0) {
            return ofPodTask(task);
        }
        String instance = task.substring(0, end);
        int incarnation = isOne(instance) ? incarnation(task, end + TASK.length()) : -1;
        return incarnation < 0 ? Optional.empty() : Optional.of(new Ref(new InstanceId(instance), incarnation, ""));
    }

    /** Pod tasks have the container's name where app tasks have {@value #TASK}. */
    private static Optional<Ref> ofPodTask(String task) {
        int number = task.lastIndexOf('.');
        int name = task.lastIndexOf('.', number - 1);
        if (name < UUID_LENGTH || !isUuid(task, name - UUID_LENGTH) || !isOne(task.substring(0, name))) {
            return Optional.empty();
        }
        int incarnation = incarnation(task, number);
        return incarnation < 0
                ? Optional.empty()
                : Optional.of(new Ref(
                        new InstanceId(task.substring(0, name)), incarnation, task.substring(name + 1, number)));
    }

    /** The incarnation after the task's name, which is 1 without a number; -1 when the format is wrong. */
    private static int incarnation(String task, int begin) {
        int digits = task.length() - begin - 1;
        if (digits < 0) {
            return 1;
        }
        if (digits == 0 || digits > INCARNATION_DIGITS || task.charAt(begin) != '.') {
            return -1;
        }
        int number = 0;
        for (int i = begin + 1; i < task.length(); i++) {
            char digit = task.charAt(i);
            if (digit < '0' || digit > '9') {
                return -1;
            }
            number = 10 * number + digit - '0';
        }
        return number;
    }

    /** The app. */
    public PathId app() {
        return PathId.fromSafe(prefix.substring(0, prefix.lastIndexOf('.')));
    }

    /** The id of the task with this {@code incarnation}, from 1. */
    public TaskId task(int incarnation) {
        return new TaskId(value() + "._app." + incarnation);
    }

    /** The id of a pod container's task with this {@code incarnation}, from 1. */
    public TaskId task(String container, int incarnation) {
        return new TaskId(value() + "." + container + "." + incarnation);
    }

    /** Orders ids like their texts. */
    @Override
    public int compareTo(InstanceId other) {
        if (isPlain() || other.isPlain() || !prefix.equals(other.prefix)) {
            return value().compareTo(other.value());
        }
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof InstanceId that
                        && low == that.low
                        && high == that.high
                        && prefix.equals(that.prefix));
    }

    @Override
    public int hashCode() {
        return isPlain() ? prefix.hashCode() : Long.hashCode(high ^ low);
    }

    @Override
    public String toString() {
        return value();
    }

    /**
     * A task of an instance.
     *
     * @param instance the instance
     * @param incarnation the number of the task, from 1
     * @param container the container's name for a pod's task; empty for an app's
     */
    public record Ref(InstanceId instance, int incarnation, String container) {}
}
