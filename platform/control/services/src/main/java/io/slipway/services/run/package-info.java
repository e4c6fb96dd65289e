/** Carries out what plans decide, at the scheduler and at the nodes. */
@NullMarked
package io.slipway.services.run;

import org.jspecify.annotations.NullMarked;
