package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.TransferMeter;
import java.util.concurrent.atomic.AtomicLong;

/** The contribution of one attempt to the meter, which is subtracted if the attempt fails. Thread-safe. */
final class AttemptProgress {
    private final TransferMeter meter;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong expected = new AtomicLong();

    AttemptProgress(TransferMeter meter) {
        this.meter = meter;
    }

    void bytes(long count) {
        done.addAndGet(count);
        meter.bytes(count);
    }

    void expectBytes(long count) {
        expected.addAndGet(count);
        meter.expectBytes(count);
    }

    void takeBack() {
        meter.bytes(-done.getAndSet(0));
        meter.expectBytes(-expected.getAndSet(0));
    }
}
