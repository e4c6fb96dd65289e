/** Runs a command on the hosts of a running cluster and reboots them, one host at a time. */
@NullMarked
package io.slipway.installer.patch;

import org.jspecify.annotations.NullMarked;
