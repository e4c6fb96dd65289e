/** Unpacks untrusted archives safely. */
@NullMarked
package io.slipway.artifacts.archive;

import org.jspecify.annotations.NullMarked;
