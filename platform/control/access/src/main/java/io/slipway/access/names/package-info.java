/** Who owns a name in the network: a host or port of the load balancers, a virtual IP, a service name, a DNS name. */
@NullMarked
package io.slipway.access.names;

import org.jspecify.annotations.NullMarked;
