package io.slipway.pipeline.timeseries.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.client.json.JsonRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** An HTTP response. */
public record Response(int status, String contentType, Body body) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Writes the body. */
    @FunctionalInterface
    public interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Creates a JSON response. */
    public static Response json(int status, Object value) {
        try {
            byte[] bytes = value instanceof JsonRecord shared
                    ? shared.json().toString().getBytes(StandardCharsets.UTF_8)
                    : JSON.writeValueAsBytes(value);
            return new Response(status, "application/json; charset=UTF-8", out -> out.write(bytes));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value + " as JSON", e);
        }
    }

    /** Creates a response without a body. */
    public static Response empty(int status) {
        return new Response(status, "", out -> {});
    }

    /** Creates an error in KairosDB's format. */
    public static Response errors(int status, List<String> errors) {
        return json(status, Map.of("errors", errors));
    }

    /** Creates an error in KairosDB's format. */
    public static Response error(int status, String error) {
        return errors(status, List.of(error));
    }
}
