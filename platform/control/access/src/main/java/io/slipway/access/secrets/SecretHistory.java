package io.slipway.access.secrets;

import java.util.List;
import java.util.stream.Stream;

/**
 * The versions of one secret.
 *
 * @param earlier the newest first
 */
record SecretHistory(SecretVersion current, List<Kept> earlier) {

    static final int EARLIER_MAX = 10;
    static final SecretHistory UNDATED = new SecretHistory(SecretVersion.UNDATED, List.of());

    /** A version with its value. */
    record Kept(SecretVersion version, String value) {
        @Override
        public String toString() {
            return version.toString();
        }
    }

    SecretHistory {
        earlier = List.copyOf(earlier);
    }

    /** @param replaced the value of the current version */
    SecretHistory followedBy(SecretVersion next, String replaced) {
        return new SecretHistory(next, with(replaced).limit(EARLIER_MAX).toList());
    }

    /** All versions, the newest first. */
    Stream<Kept> with(String currentValue) {
        return Stream.concat(Stream.of(new Kept(current, currentValue)), earlier.stream());
    }

    SecretHistory withoutOldest() {
        return new SecretHistory(current, earlier.subList(0, earlier.size() - 1));
    }

    /** The characters of the earlier values. */
    long length() {
        return earlier.stream().mapToLong(kept -> kept.value.length()).sum();
    }

    /** Two rollbacks go back two versions, as those of apps do, and not to the value that was just given up. */
    int rollbackTarget() {
        return current.origin() - 1;
    }
}
