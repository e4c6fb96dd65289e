/** Finds out which images the tags in a release mean. */
@NullMarked
package io.slipway.scheduler.tags;

import org.jspecify.annotations.NullMarked;
