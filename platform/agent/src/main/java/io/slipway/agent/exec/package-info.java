/** Commands that people run in tasks. */
@NullMarked
package io.slipway.agent.exec;

import org.jspecify.annotations.NullMarked;
