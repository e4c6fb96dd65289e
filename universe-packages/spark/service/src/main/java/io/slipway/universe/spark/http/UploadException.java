package io.slipway.universe.spark.http;

/** A piece of an uploaded file was refused. */
public final class UploadException extends RuntimeException {
    /** @param message why, and what to do */
    public UploadException(String message) {
        super(message);
    }
}
