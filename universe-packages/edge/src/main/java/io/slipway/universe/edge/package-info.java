/** The program of the package edge: it keeps an HAProxy in step with the apps of the cluster. */
@NullMarked
package io.slipway.universe.edge;

import org.jspecify.annotations.NullMarked;
