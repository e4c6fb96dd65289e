/** {@code slipway deploy}, {@code app history} and {@code app rollback}. */
@NullMarked
package io.slipway.cli.deploy;

import org.jspecify.annotations.NullMarked;
