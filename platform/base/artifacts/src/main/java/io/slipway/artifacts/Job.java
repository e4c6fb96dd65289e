package io.slipway.artifacts;

import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import java.util.concurrent.ExecutorService;

/**
 * A running fetch.
 *
 * @param workers threads for parallel downloads
 * @param cluster the files that the masters have
 */
record Job(ExecutorService workers, TransferMeter meter, Cancellation cancellation, ClusterFiles cluster) {}
