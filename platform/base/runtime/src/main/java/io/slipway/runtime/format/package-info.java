/** Marks the parts of stored types that earlier releases cannot read. */
@NullMarked
package io.slipway.runtime.format;

import org.jspecify.annotations.NullMarked;
