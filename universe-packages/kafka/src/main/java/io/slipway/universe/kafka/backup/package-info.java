/** The copy of a Kafka with several nodes that the cluster's backups save, and the start from a restored one. */
@NullMarked
package io.slipway.universe.kafka.backup;

import org.jspecify.annotations.NullMarked;
