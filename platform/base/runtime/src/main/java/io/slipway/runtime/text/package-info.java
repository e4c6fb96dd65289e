/**
 * Reads text that people write, and describes errors in it. {@link io.slipway.runtime.text.TextReader} converts bytes
 * to text, {@link io.slipway.runtime.text.JsonSource} parses JSON. Starts no threads and has no state.
 */
@NullMarked
package io.slipway.runtime.text;

import org.jspecify.annotations.NullMarked;
