/** The master's state that outlives its process: agents, frameworks, quotas and drains. */
@NullMarked
package io.slipway.master.journal;

import org.jspecify.annotations.NullMarked;
