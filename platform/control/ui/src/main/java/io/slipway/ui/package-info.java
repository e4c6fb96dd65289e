/** Serves the files of the web UI, which only uses public HTTP APIs. The files are resources of this package. */
@NullMarked
package io.slipway.ui;

import org.jspecify.annotations.NullMarked;
