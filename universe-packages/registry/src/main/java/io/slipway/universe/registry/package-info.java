/** The program of the package {@code registry}: a gate in front of Distribution, and the retention of its images. */
@NullMarked
package io.slipway.universe.registry;

import org.jspecify.annotations.NullMarked;
