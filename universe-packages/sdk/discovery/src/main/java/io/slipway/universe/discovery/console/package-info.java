/** Commands with input and output that run inside the process of a node. */
@NullMarked
package io.slipway.universe.discovery.console;

import org.jspecify.annotations.NullMarked;
