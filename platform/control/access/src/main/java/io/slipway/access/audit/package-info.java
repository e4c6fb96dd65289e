/** The audit log: who changed what, with one line per request. */
@NullMarked
package io.slipway.access.audit;

import org.jspecify.annotations.NullMarked;
