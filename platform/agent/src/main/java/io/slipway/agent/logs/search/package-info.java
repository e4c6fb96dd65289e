/** Searches and follows the output on one agent. The leading master asks the agents and merges their answers. */
@NullMarked
package io.slipway.agent.logs.search;

import org.jspecify.annotations.NullMarked;
