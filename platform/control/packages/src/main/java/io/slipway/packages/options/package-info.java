/** The options of a package: defaults, merging, and validation with its JSON schema. */
@NullMarked
package io.slipway.packages.options;

import org.jspecify.annotations.NullMarked;
