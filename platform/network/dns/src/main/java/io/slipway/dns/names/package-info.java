/** What has a name, and the records that follow from it. Pure. */
@NullMarked
package io.slipway.dns.names;

import org.jspecify.annotations.NullMarked;
