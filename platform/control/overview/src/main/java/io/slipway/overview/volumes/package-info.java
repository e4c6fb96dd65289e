/** Lists the persistent volumes of apps and pods, and copies their data. */
@NullMarked
package io.slipway.overview.volumes;

import org.jspecify.annotations.NullMarked;
