/** Observes blue-green and canary releases: their instances, the proxies and the checks. */
@NullMarked
package io.slipway.scheduler.analysis;

import org.jspecify.annotations.NullMarked;
