/** Event loops: one thread and one bounded mailbox for each stateful component. */
@NullMarked
package io.slipway.runtime.loop;

import org.jspecify.annotations.NullMarked;
