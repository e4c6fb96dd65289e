/** Which folder each object comes from, and the rules for changing that. Pure. */
@NullMarked
package io.slipway.folders.ledger;

import org.jspecify.annotations.NullMarked;
