/**
 * Certificates: reading them from PEM files with the JDK, and again after changes; the identity in them; trust between
 * nodes; and contexts for servers and clients with TLS 1.2 and 1.3.
 */
@NullMarked
package io.slipway.http.tls;

import org.jspecify.annotations.NullMarked;
