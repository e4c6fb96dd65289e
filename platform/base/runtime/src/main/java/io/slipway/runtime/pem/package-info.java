/** Certificates and keys as text. */
@NullMarked
package io.slipway.runtime.pem;

import org.jspecify.annotations.NullMarked;
