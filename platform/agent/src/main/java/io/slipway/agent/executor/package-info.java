/** The port at which the executors of frameworks reach their agent. */
@NullMarked
package io.slipway.agent.executor;

import org.jspecify.annotations.NullMarked;
