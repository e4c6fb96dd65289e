/** The HTTP server, based on Eclipse Jetty's core handlers; no other package uses Jetty. */
@NullMarked
package io.slipway.http.jetty;

import org.jspecify.annotations.NullMarked;
