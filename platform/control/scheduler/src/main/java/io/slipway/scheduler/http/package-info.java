/** The Marathon v2 API over HTTP: routes, bodies and status codes. */
@NullMarked
package io.slipway.scheduler.http;

import org.jspecify.annotations.NullMarked;
