/** Reads and writes JSON: the one way for requests, answers and stored data. */
@NullMarked
package io.slipway.json;

import org.jspecify.annotations.NullMarked;
