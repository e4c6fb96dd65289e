/** Lists and measures the volumes of apps, pods and groups, and copies their data. */
@NullMarked
package io.slipway.volumes;

import org.jspecify.annotations.NullMarked;
