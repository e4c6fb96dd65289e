/** The Marathon v2 API over HTTP: routes, bodies and status codes, and the interface to the scheduler behind it. */
@NullMarked
package io.slipway.scheduler.http;

import org.jspecify.annotations.NullMarked;
