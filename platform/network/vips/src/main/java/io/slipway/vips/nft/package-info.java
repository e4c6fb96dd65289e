/** The data path in the kernel. */
@NullMarked
package io.slipway.vips.nft;

import org.jspecify.annotations.NullMarked;
