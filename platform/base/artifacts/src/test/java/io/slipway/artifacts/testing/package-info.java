/** Servers and repositories for tests. */
@NullMarked
package io.slipway.artifacts.testing;

import org.jspecify.annotations.NullMarked;
