/** What tests with real programs share: running them, waiting for what they bring about, and a Docker engine. */
@NullMarked
package io.slipway.testing;

import org.jspecify.annotations.NullMarked;
