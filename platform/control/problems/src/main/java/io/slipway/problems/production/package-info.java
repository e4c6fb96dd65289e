/** What a cluster lacks for production, and which of these gaps its operators have accepted. */
@NullMarked
package io.slipway.problems.production;

import org.jspecify.annotations.NullMarked;
