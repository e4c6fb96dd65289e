/** {@code slipway diagnose}: information for troubleshooting in one archive, without secrets. */
@NullMarked
package io.slipway.cli.diagnose;

import org.jspecify.annotations.NullMarked;
