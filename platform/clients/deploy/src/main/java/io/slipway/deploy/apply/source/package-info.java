/** Reads and checks the files of a folder. It asks no cluster. */
@NullMarked
package io.slipway.deploy.apply.source;

import org.jspecify.annotations.NullMarked;
