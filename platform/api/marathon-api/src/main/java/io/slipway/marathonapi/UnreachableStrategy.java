package io.slipway.marathonapi;

/** What happens to an instance whose agent cannot be reached. */
public sealed interface UnreachableStrategy {
    /** The instance is replaced and removed immediately. */
    UnreachableStrategy DEFAULT = new After(0, 0);

    /** The instance is never replaced. */
    record Disabled() implements UnreachableStrategy {}

    /**
     * The instance is replaced, and later removed.
     *
     * @param inactiveAfterSeconds time until it is replaced
     * @param expungeAfterSeconds time until it is removed; at least {@code inactiveAfterSeconds}
     */
    record After(long inactiveAfterSeconds, long expungeAfterSeconds) implements UnreachableStrategy {}
}
