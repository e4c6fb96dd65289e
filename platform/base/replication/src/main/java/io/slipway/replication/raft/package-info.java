/**
 * The durable log, based on Apache Ratis; no other package uses Ratis. At INFO, the loggers {@code org.apache.ratis}
 * have messages for Ratis' developers only; set them to WARN.
 */
@NullMarked
package io.slipway.replication.raft;

import org.jspecify.annotations.NullMarked;
