/** Shared operations on files. */
@NullMarked
package io.slipway.runtime.files;

import org.jspecify.annotations.NullMarked;
