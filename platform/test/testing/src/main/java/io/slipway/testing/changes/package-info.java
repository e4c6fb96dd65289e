/** Which tests a change needs. */
@NullMarked
package io.slipway.testing.changes;

import org.jspecify.annotations.NullMarked;
