package io.slipway.pipeline.timeseries.ingest.kafka;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages of one producer that Kafka has acknowledged. A producer reports them all on its network thread,
 * so counting needs no lock. Any thread may read the count.
 */
final class Acknowledgements implements Callback {
    private final AtomicLong count = new AtomicLong();
    private final Consumer<Exception> onFailure;

    /** @param onFailure may be called on any thread */
    Acknowledgements(Consumer<Exception> onFailure) {
        this.onFailure = onFailure;
    }

    @Override
    public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception error) {
        if (error == null) {
            count.setRelease(count.getPlain() + 1);
        } else {
            onFailure.accept(error);
        }
    }

    long count() {
        return count.get();
    }
}
