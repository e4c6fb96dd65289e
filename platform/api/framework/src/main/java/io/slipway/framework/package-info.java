/**
 * The connection of a framework to the master: a subscription that is renewed automatically, and the master's API over
 * HTTP.
 */
@NullMarked
package io.slipway.framework;

import org.jspecify.annotations.NullMarked;
