/** The API that the web UI reads: paged lists, search, and a summary of the cluster. */
@NullMarked
package io.slipway.overview;

import org.jspecify.annotations.NullMarked;
