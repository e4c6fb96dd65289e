/** Checks files without changing a cluster. */
@NullMarked
package io.slipway.cli.validate;

import org.jspecify.annotations.NullMarked;
