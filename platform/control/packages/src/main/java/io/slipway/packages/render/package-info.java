/** Renders packages to apps and groups for the scheduler. */
@NullMarked
package io.slipway.packages.render;

import org.jspecify.annotations.NullMarked;
