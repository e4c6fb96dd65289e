/** The shell for CQL. Apache publishes {@code cqlsh} in no Maven repository, and it needs Python. */
@NullMarked
package io.slipway.universe.cassandra.shell;

import org.jspecify.annotations.NullMarked;
