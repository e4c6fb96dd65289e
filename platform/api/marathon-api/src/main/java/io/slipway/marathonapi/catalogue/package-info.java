/** The fields and labels of definitions. Commands load it, so it must not use Jackson's trees. */
@NullMarked
package io.slipway.marathonapi.catalogue;

import org.jspecify.annotations.NullMarked;
