/** Downloads over HTTP, with retries. */
@NullMarked
package io.slipway.artifacts.web;

import org.jspecify.annotations.NullMarked;
