/** Versions of Java that a machine lacks: their names, their sources, and how to install them. */
@NullMarked
package io.slipway.runtime.jdk;

import org.jspecify.annotations.NullMarked;
