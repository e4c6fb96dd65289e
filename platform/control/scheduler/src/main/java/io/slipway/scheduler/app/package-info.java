/** Apps: their versions, service ports and service names. Pure. */
@NullMarked
package io.slipway.scheduler.app;

import org.jspecify.annotations.NullMarked;
