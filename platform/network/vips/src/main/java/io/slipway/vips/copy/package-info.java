/** How nodes keep a copy of the table of the leader. */
@NullMarked
package io.slipway.vips.copy;

import org.jspecify.annotations.NullMarked;
