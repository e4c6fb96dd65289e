/** Checks the definitions in users' files against the catalogue, and translates their short form. */
@NullMarked
package io.slipway.definitions.translation;

import org.jspecify.annotations.NullMarked;
