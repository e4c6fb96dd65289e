/**
 * Releases: deploying new versions of apps, and rolling them back if they do not become live. Contains the model, the
 * state machine, and the table of active and ended releases. Pure.
 */
@NullMarked
package io.slipway.scheduler.release;

import org.jspecify.annotations.NullMarked;
