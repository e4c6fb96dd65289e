/** Applies policies to all that starts a command: early to requests, and again in the master to every task. */
@NullMarked
package io.slipway.access.enforcement;

import org.jspecify.annotations.NullMarked;
