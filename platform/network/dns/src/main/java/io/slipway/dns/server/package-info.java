/** The DNS server. The only user of dnsjava. */
@NullMarked
package io.slipway.dns.server;

import org.jspecify.annotations.NullMarked;
