/**
 * The replicated log that all stateful components use, and the shell that connects a pure core with it.
 * Implementations: {@code raft} (durable, 1, 3 or 5 members) and {@code memory} (for simulations).
 */
@NullMarked
package io.slipway.replication;

import org.jspecify.annotations.NullMarked;
