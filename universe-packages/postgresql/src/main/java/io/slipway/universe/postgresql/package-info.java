/** Starts a PostgreSQL node as a task. */
@NullMarked
package io.slipway.universe.postgresql;

import org.jspecify.annotations.NullMarked;
