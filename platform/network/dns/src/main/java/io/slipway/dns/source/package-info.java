/** Where a server gets the records of the zone: from its own process, or from a master. */
@NullMarked
package io.slipway.dns.source;

import org.jspecify.annotations.NullMarked;
