/** Certificates from the secret store, and from an ACME server. */
@NullMarked
package io.slipway.universe.edge.tls;

import org.jspecify.annotations.NullMarked;
