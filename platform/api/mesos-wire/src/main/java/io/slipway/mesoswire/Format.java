package io.slipway.mesoswire;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RecordIo;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import java.util.Locale;

/** The two encodings of Mesos' messages, and how a request chooses them. */
public enum Format {
    JSON("application/json"),
    PROTOBUF("application/x-protobuf");

    private static final String BOTH = "application/json or application/x-protobuf";

    private final String mediaType;

    Format(String mediaType) {
        this.mediaType = mediaType;
    }

    /** For {@code Content-Type}. */
    public String mediaType() {
        return mediaType;
    }

    /**
     * The body of a request as JSON.
     *
     * @throws Refusal 400 without a content type or for an invalid body, 415 for another content type
     */
    public static JsonNode body(HttpRequest request, MessageType type) {
        String given = request.headers()
                .first("Content-Type")
                .orElseThrow(() -> new Refusal(400, "Expecting 'Content-Type' to be present"));
        String plain = given.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
        if (plain.equals(PROTOBUF.mediaType)) {
            return FromProtobuf.read(type.descriptor(), request.body());
        }
        if (!plain.equals(JSON.mediaType)) {
            throw new Refusal(415, "Expecting 'Content-Type' of " + BOTH + ", got '" + given + "'");
        }
        return object(request.body());
    }

    /** The format that a field such as {@code Message-Accept} names for the records of a stream; JSON by default. */
    public static Format ofRecords(HttpRequest request, String field) {
        return request.headers()
                        .first(field)
                        .filter(PROTOBUF.mediaType::equalsIgnoreCase)
                        .isPresent()
                ? PROTOBUF
                : JSON;
    }

    /**
     * Decodes a message.
     *
     * @throws Refusal 400 if it is invalid
     */
    public JsonNode read(MessageType type, byte[] message) {
        return this == JSON ? object(message) : FromProtobuf.read(type.descriptor(), message);
    }

    /**
     * Parses a JSON object.
     *
     * @throws Refusal 400 for anything else
     */
    public static JsonNode object(byte[] json) {
        try {
            JsonNode body = Json.parse(json);
            if (!body.isObject()) {
                throw new Refusal(400, "Failed to parse body into JSON: expected an object");
            }
            return body;
        } catch (JsonException e) {
            throw new Refusal(400, "Failed to parse body into JSON: " + e.getMessage());
        }
    }

    /**
     * The format of the response. As in Mesos that is JSON whenever the client accepts it.
     *
     * @throws Refusal 406 if the client accepts neither
     */
    public static Format accepted(HttpRequest request) {
        String accept = String.join(",", request.headers().all("Accept")).toLowerCase(Locale.ROOT);
        if (accept.isBlank()
                || accept.contains(JSON.mediaType)
                || accept.contains("application/*")
                || accept.contains("*/*")) {
            return JSON;
        }
        if (accept.contains(PROTOBUF.mediaType)) {
            return PROTOBUF;
        }
        throw new Refusal(406, "Expecting 'Accept' to allow " + BOTH + ", got '" + accept + "'");
    }

    /** Encodes a message. Protobuf has no place for Slipway's additions, so they are left out. */
    public byte[] write(MessageType type, JsonNode message) {
        return this == JSON
                ? Json.bytes(message)
                : ToProtobuf.message(type.descriptor(), message).toByteArray();
    }

    /** A message as a record of a stream. */
    public byte[] record(MessageType type, JsonNode message) {
        return RecordIo.frame(write(type, message));
    }

    /** A message as the response 200. */
    public HttpResponse.Full response(MessageType type, JsonNode message) {
        return this == JSON
                ? HttpResponse.json(200, Json.bytes(message))
                : new HttpResponse.Full(200, Headers.of("Content-Type", mediaType), write(type, message));
    }
}
