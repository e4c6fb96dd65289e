/** Runs Hudson, for sites that cannot download a Jenkins war. */
@NullMarked
package io.slipway.universe.controller.hudson;

import org.jspecify.annotations.NullMarked;
