package io.slipway.access.enforcement;

/** Where browsers may run the web pages of an app. */
public sealed interface PageOrigin {
    /** At the address of the API, where they can use the login of whoever opens them. */
    record Cluster() implements PageOrigin {}

    /**
     * At an origin that only its top-level path has.
     *
     * @param number counts from 0, is the same on all masters, and is never given to another path
     */
    record Own(String path, int number) implements PageOrigin {}

    /** Nowhere: its path is confined, and has no number yet. */
    record None() implements PageOrigin {}
}
