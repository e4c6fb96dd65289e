package io.slipway.marathonapi;

/** Which instances are stopped first when an app is scaled down. */
public enum KillSelection {
    YOUNGEST_FIRST,
    OLDEST_FIRST
}
