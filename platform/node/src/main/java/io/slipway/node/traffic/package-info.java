/** Connects a master to load balancers, to the reports of proxies, and to the checks of releases. */
@NullMarked
package io.slipway.node.traffic;

import org.jspecify.annotations.NullMarked;
