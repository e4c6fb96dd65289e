/** The commands that keep a cluster in a folder of files: apply, export, folder and preview. */
@NullMarked
package io.slipway.cli.apply;

import org.jspecify.annotations.NullMarked;
