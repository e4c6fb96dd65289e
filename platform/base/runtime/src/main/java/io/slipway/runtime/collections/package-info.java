/** Immutable collections whose versions share their structure. Pure. */
@NullMarked
package io.slipway.runtime.collections;

import org.jspecify.annotations.NullMarked;
