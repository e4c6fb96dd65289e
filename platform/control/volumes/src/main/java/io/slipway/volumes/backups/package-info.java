/** Scheduled backups of volumes: the leader orders and records them, and agents move the data. */
@NullMarked
package io.slipway.volumes.backups;

import org.jspecify.annotations.NullMarked;
