/** Renders the manual while a distribution is built. No part of this module is shipped. */
@NullMarked
package io.slipway.manual;

import org.jspecify.annotations.NullMarked;
