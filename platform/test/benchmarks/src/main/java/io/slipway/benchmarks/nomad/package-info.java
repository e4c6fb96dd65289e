/** The comparison with HashiCorp Nomad: the same daily work, done with real processes by one and then by the other. */
@NullMarked
package io.slipway.benchmarks.nomad;

import org.jspecify.annotations.NullMarked;
