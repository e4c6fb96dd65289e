/** Decides what an agent lends, and which borrowers it evicts. Pure: {@code agent.usage} measures and acts. */
@NullMarked
package io.slipway.agent.lending;

import org.jspecify.annotations.NullMarked;
