package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.codes.RefusedField;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A failed call: there was no response, or an error response, or one that is not valid. */
public final class ClientException extends RuntimeException {
    private final Code code;
    private final int status;
    private final transient Json body;

    /** The kind of failure. */
    public enum Code {
        /** No response: the server is not running, or the network failed. The call may have been carried out. */
        UNREACHABLE,
        /** No response in time. The call may have been carried out. */
        TIMED_OUT,
        /** A response with a status of 400 or more. */
        REFUSED,
        /** A successful status, but an unexpected body. */
        MALFORMED
    }

    /**
     * The errors in one field of the request.
     *
     * @param path the field, such as {@code /upgradeStrategy/minimumHealthCapacity}
     */
    public record Detail(String path, List<String> errors) {
        public Detail {
            errors = List.copyOf(errors);
        }
    }

    private ClientException(Code code, int status, String message, Json body, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.status = status;
        this.body = body;
    }

    static ClientException unanswered(Code code, String message, @Nullable Throwable cause) {
        return new ClientException(code, 0, message, Json.MISSING, cause);
    }

    static ClientException refused(int status, String message, Json body) {
        return new ClientException(Code.REFUSED, status, message, body, null);
    }

    static ClientException malformed(String message, Throwable cause) {
        return new ClientException(Code.MALFORMED, 0, message, Json.MISSING, cause);
    }

    /** The kind of failure. */
    public Code code() {
        return code;
    }

    /**
     * The stable code of the error, such as {@code not-found}: that in the body, or else the one that fits its status
     * and its fields. Never empty.
     */
    public String errorCode() {
        ErrorCode known = switch (code) {
            case UNREACHABLE -> ErrorCode.UNREACHABLE;
            case TIMED_OUT -> ErrorCode.TIMED_OUT;
            case MALFORMED -> ErrorCode.MALFORMED_RESPONSE;
            case REFUSED -> {
                Json marathon = body.at("data", "marathonError");
                Json fields = marathon.isMissing() ? body : marathon;
                yield ErrorCode.of(status, name -> fields.get(name).isArray());
            }
        };
        String own = body.get("code").text("");
        return own.matches("[a-zA-Z][\\w-]*") ? own : known.text();
    }

    /** Whether its {@link #errorCode} is this one. */
    public boolean is(ErrorCode wanted) {
        return errorCode().equals(wanted.text());
    }

    /** The fields that a policy has refused; empty for other errors. */
    public List<RefusedField> refusedFields() {
        return body.get("refused").items().stream()
                .map(one -> new RefusedField(
                        one.get("id").text(""),
                        one.get("field").text(""),
                        one.get("wish").text("")))
                .toList();
    }

    /** The HTTP status; 0 if there was no response. */
    public int status() {
        return status;
    }

    /** The response body; missing if there was none or it is not JSON. */
    public Json body() {
        return body;
    }

    /** The package manager's error type, such as {@code PackageNotFound}; empty for other errors. */
    public String type() {
        return body.get("type").text("");
    }

    /** The fields that are not valid, if the response contains them. */
    public List<Detail> details() {
        if (body.get("details").isArray()) {
            return body.get("details").items().stream()
                    .map(entry -> new Detail(entry.get("path").text(""), errors(entry)))
                    .toList();
        }
        return body.at("data", "errors").items().stream()
                .map(ClientException::packageError)
                .toList();
    }

    /** An error of the package manager, or one of the scheduler that it passes on. */
    private static Detail packageError(Json error) {
        return error.get("errors").isArray()
                ? new Detail(error.get("path").text(""), errors(error))
                : new Detail(
                        error.at("instance", "pointer").text(""),
                        List.of(error.text(error.get("message").text(error.toString()))));
    }

    /** The readable error messages if the response has them, else Marathon's. */
    private static List<String> errors(Json entry) {
        List<Json> errors = entry.get("errors").items();
        List<Json> hints = entry.get("hints").items();
        return IntStream.range(0, errors.size())
                .mapToObj(i -> {
                    String hint = i < hints.size() ? hints.get(i).text("") : "";
                    String error = errors.get(i).text(errors.get(i).toString());
                    return !hint.isEmpty() ? hint : error.equals("error.path.missing") ? "is required" : error;
                })
                .toList();
    }
}
