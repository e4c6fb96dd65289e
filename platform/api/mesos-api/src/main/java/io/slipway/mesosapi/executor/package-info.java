/** The messages between an agent and the executors of frameworks. */
@NullMarked
package io.slipway.mesosapi.executor;

import org.jspecify.annotations.NullMarked;
