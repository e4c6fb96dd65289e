/** The data path in this process. */
@NullMarked
package io.slipway.vips.proxy;

import org.jspecify.annotations.NullMarked;
