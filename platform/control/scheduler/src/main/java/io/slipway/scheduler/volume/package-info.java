/** Gives volumes their nodes and names, and refuses changes that would part apps from their data. */
@NullMarked
package io.slipway.scheduler.volume;

import org.jspecify.annotations.NullMarked;
