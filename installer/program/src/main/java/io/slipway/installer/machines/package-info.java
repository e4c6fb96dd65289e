/** Machines that install themselves from a cloud-init file, and are not in {@code cluster.yaml}. */
@NullMarked
package io.slipway.installer.machines;

import org.jspecify.annotations.NullMarked;
