/** {@code slipway status}, {@code top}, {@code health}, {@code events} and {@code version}. */
@NullMarked
package io.slipway.cli.status;

import org.jspecify.annotations.NullMarked;
