/** The zone over HTTP. */
@NullMarked
package io.slipway.dns.http;

import org.jspecify.annotations.NullMarked;
