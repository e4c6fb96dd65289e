/** The cache of fetched files, addressed by content and shared by tasks and processes. */
@NullMarked
package io.slipway.artifacts.cache;

import org.jspecify.annotations.NullMarked;
