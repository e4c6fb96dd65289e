/** Which tasks make room for work of a higher priority. Pure. */
@NullMarked
package io.slipway.master.preemption;

import org.jspecify.annotations.NullMarked;
