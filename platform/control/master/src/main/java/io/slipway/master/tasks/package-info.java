/** The tasks known to this master, and the checks before a launch. */
@NullMarked
package io.slipway.master.tasks;

import org.jspecify.annotations.NullMarked;
