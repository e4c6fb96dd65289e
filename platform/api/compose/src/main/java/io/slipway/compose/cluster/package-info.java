/** Asks a cluster for what a translation has to know. */
@NullMarked
package io.slipway.compose.cluster;

import org.jspecify.annotations.NullMarked;
