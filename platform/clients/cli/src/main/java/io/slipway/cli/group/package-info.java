/** {@code slipway group}: the folders of apps and pods. */
@NullMarked
package io.slipway.cli.group;

import org.jspecify.annotations.NullMarked;
