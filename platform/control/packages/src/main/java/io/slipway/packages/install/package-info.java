/** Installs, lists, updates and removes packages, through the scheduler and the master. */
@NullMarked
package io.slipway.packages.install;

import org.jspecify.annotations.NullMarked;
