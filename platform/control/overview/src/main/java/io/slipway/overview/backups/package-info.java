/** Scheduled backups of volumes: the leader orders and records them, and agents move the data. */
@NullMarked
package io.slipway.overview.backups;

import org.jspecify.annotations.NullMarked;
