/** Records what {@code slipway apply} has applied, and ends previews. */
@NullMarked
package io.slipway.folders;

import org.jspecify.annotations.NullMarked;
