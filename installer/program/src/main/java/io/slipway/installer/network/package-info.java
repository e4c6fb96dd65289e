/** Sets the container network up: checks the hosts, and gives the settings of cluster.yaml to the masters. */
@NullMarked
package io.slipway.installer.network;

import org.jspecify.annotations.NullMarked;
