/** {@code slipway cluster}: the saved clusters with their URLs, certificate authorities and tokens. */
@NullMarked
package io.slipway.cli.clusters;

import org.jspecify.annotations.NullMarked;
