/** What the autoscaler keeps in the replicated log. */
@NullMarked
package io.slipway.autoscale.journal;

import org.jspecify.annotations.NullMarked;
