/** The health of the whole cluster: collected from all nodes and served with the health API of DC/OS. */
@NullMarked
package io.slipway.master.health;

import org.jspecify.annotations.NullMarked;
