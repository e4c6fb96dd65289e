/** The first folder of a cluster: what makes it ready for its first app. */
@NullMarked
package io.slipway.installer.setup;

import org.jspecify.annotations.NullMarked;
