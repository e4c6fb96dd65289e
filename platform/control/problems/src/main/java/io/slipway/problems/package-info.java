/** The list of everything that needs a person. */
@NullMarked
package io.slipway.problems;

import org.jspecify.annotations.NullMarked;
