/** Runs one release, and reports its progress. */
@NullMarked
package io.slipway.deploy.release;

import org.jspecify.annotations.NullMarked;
