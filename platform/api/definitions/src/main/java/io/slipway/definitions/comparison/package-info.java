/** The differences between definitions, and the versions of an app or pod. */
@NullMarked
package io.slipway.definitions.comparison;

import org.jspecify.annotations.NullMarked;
