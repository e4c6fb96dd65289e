/** Waits for what a cluster does, and explains what keeps it from being done. */
@NullMarked
package io.slipway.deploy.watch;

import org.jspecify.annotations.NullMarked;
