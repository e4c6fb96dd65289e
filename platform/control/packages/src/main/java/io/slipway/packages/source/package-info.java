/** Package sources, for their authors: checks, new packages, and repository files. */
@NullMarked
package io.slipway.packages.source;

import org.jspecify.annotations.NullMarked;
