package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.IOException;

/** An input does not have the expected format. */
public final class UnknownFormatException extends IOException {
    public UnknownFormatException(String message) {
        super(message);
    }
}
