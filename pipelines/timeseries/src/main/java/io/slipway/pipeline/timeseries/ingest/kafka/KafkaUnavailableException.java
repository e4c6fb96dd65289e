package io.slipway.pipeline.timeseries.ingest.kafka;

/** A request to Kafka failed and may succeed later. */
public final class KafkaUnavailableException extends RuntimeException {
    private KafkaUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    static KafkaUnavailableException of(String action, Throwable cause) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new KafkaUnavailableException(action + ": " + message, cause);
    }

    static KafkaUnavailableException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new KafkaUnavailableException("interrupted while waiting for Kafka", cause);
    }
}
