/** The current frameworks, and the last ones that ended. */
@NullMarked
package io.slipway.master.frameworks;

import org.jspecify.annotations.NullMarked;
