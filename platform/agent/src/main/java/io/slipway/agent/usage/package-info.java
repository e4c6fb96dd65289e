/** Measures what the tasks of an agent really use, reports it to the master, and evicts borrowers. */
@NullMarked
package io.slipway.agent.usage;

import org.jspecify.annotations.NullMarked;
