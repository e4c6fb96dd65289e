/** Packs the content of volumes, and puts new content in its place. */
@NullMarked
package io.slipway.agent.staging;

import org.jspecify.annotations.NullMarked;
