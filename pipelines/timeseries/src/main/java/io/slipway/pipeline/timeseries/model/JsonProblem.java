package io.slipway.pipeline.timeseries.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;

/** Why a text is not valid JSON, in words for users. */
public final class JsonProblem {
    private JsonProblem() {}

    /** Describes {@code error}. The library's own text for JSON that ends too early names its internal settings. */
    public static String text(JsonProcessingException error) {
        return error instanceof JsonEOFException
                ? "it ends before it is complete"
                : String.valueOf(error.getOriginalMessage());
    }
}
