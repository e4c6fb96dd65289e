/** HTTP health endpoint for programs of packages. */
@NullMarked
package io.slipway.universe.discovery.health;

import org.jspecify.annotations.NullMarked;
