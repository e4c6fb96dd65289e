/** {@code slipway pod}: containers that run together on one agent. */
@NullMarked
package io.slipway.cli.pod;

import org.jspecify.annotations.NullMarked;
