/** Runs plans for stateful services: restarts, replacements and operations of their nodes. */
@NullMarked
package io.slipway.services;

import org.jspecify.annotations.NullMarked;
