/** Changes the number of instances of apps with their load. */
@NullMarked
package io.slipway.autoscale;

import org.jspecify.annotations.NullMarked;
