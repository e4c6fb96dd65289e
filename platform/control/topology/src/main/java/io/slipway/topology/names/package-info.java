/** Keeps the names of tasks and nodes up to date. */
@NullMarked
package io.slipway.topology.names;

import org.jspecify.annotations.NullMarked;
