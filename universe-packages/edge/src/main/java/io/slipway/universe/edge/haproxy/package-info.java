/** HAProxy: its configuration, its process and its sockets. */
@NullMarked
package io.slipway.universe.edge.haproxy;

import org.jspecify.annotations.NullMarked;
