package io.slipway.universe.controller;

/** The type of the war. */
enum Kind {
    /** Jenkins. */
    JENKINS,
    /** Hudson 3.3, from which Jenkins was forked. */
    HUDSON
}
