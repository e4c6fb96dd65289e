/** Searches the output of an app, pod or job on all agents, and merges their answers by time. */
@NullMarked
package io.slipway.output.search;

import org.jspecify.annotations.NullMarked;
