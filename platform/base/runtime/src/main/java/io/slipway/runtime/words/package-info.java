/** Suggestions for mistyped words. Stateless; any module can use it. */
@NullMarked
package io.slipway.runtime.words;

import org.jspecify.annotations.NullMarked;
