/** How the other masters keep a copy of the zone of the leader. */
@NullMarked
package io.slipway.dns.copy;

import org.jspecify.annotations.NullMarked;
