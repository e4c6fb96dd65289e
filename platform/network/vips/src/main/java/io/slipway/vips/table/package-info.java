/** Which virtual IPs there are, and their backends. Pure. */
@NullMarked
package io.slipway.vips.table;

import org.jspecify.annotations.NullMarked;
