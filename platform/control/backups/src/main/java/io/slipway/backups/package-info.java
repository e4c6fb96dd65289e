/** Scheduled, encrypted backups of the masters. */
@NullMarked
package io.slipway.backups;

import org.jspecify.annotations.NullMarked;
