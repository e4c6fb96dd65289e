/**
 * HTTP servers and clients: requests and responses as values, handlers, a router, clients over the network and within
 * the process, and stream formats (server-sent events, RecordIO).
 */
@NullMarked
package io.slipway.http;

import org.jspecify.annotations.NullMarked;
