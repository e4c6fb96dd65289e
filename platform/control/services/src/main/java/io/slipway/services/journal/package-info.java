/** The recorded state of plans. */
@NullMarked
package io.slipway.services.journal;

import org.jspecify.annotations.NullMarked;
