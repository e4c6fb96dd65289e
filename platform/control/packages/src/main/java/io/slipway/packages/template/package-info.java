/** Packages that are Compose templates. */
@NullMarked
package io.slipway.packages.template;

import org.jspecify.annotations.NullMarked;
