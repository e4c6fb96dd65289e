package io.slipway.master.view;

/** Whether a framework is known and subscribed. */
public enum Presence {
    /** It is unknown or has ended. */
    UNKNOWN,
    /** It is known, but not subscribed. */
    AWAY,
    /** It is subscribed. */
    SUBSCRIBED
}
