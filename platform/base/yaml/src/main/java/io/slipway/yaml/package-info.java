/** Reads YAML, and knows the line of each value. */
@NullMarked
package io.slipway.yaml;

import org.jspecify.annotations.NullMarked;
