package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Store;
import java.io.Serializable;
import java.util.function.Function;

/** How the driver and the executors get at the store. Thread-safe. */
interface StoreAccess extends Serializable {
    /** Returns the result of {@code work}, which must not keep the store. */
    <T> T use(Function<Store, T> work);
}
