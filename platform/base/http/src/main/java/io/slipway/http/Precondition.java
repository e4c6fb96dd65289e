package io.slipway.http;

import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a change expects of its object, so that nobody overwrites by accident: with {@code If-None-Match: *} that it
 * does not exist, with {@code If-Match} that it still has the version that the client has read. Call {@link #check}
 * where the change is decided, so that nothing comes between the two.
 *
 * @param absent whether the object must not exist
 * @param versions the accepted ones; {@code *} accepts any. Empty without the header
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#name-preconditions">RFC 9110: Preconditions</a>
 */
public record Precondition(boolean absent, List<String> versions) {
    /** That of a request without the headers. */
    public static final Precondition NONE = new Precondition(false, List.of());

    /** Reads the headers. A proxy that compresses marks tags as weak, which is ignored. */
    public static Precondition of(HttpRequest request) {
        return new Precondition(
                request.headers().all("If-None-Match").contains("*"),
                request.headers().all("If-Match").stream()
                        .flatMap(field -> Stream.of(field.split(",")))
                        .map(tag -> tag.strip().replaceAll("^W/|\"", ""))
                        .toList());
    }

    /** The version of an object that stores none, from a text that is the same for the same content on any master. */
    public static String versionOf(String content) {
        return Sha256.of(content).substring(0, 16);
    }

    /** A response with the version of its object as {@code ETag}. */
    public static HttpResponse.Full tagged(HttpResponse.Full response, String version) {
        return response.withHeaders(response.headers().with("ETag", '"' + version + '"'));
    }

    /**
     * Returns normally if the change may be made.
     *
     * @param what the object, such as {@code the team shop}
     * @param present its version; empty if it does not exist
     * @throws HttpError 412, with the code {@code exists} or {@code changed}
     */
    public void check(String what, Optional<String> present) {
        if (absent && present.isPresent()) {
            throw new HttpError(
                    412,
                    ErrorCode.EXISTS,
                    what + " exists already. Nothing was changed; edit it, or choose another name.");
        }
        if (versions.isEmpty()) {
            return;
        }
        if (present.isEmpty()) {
            throw new HttpError(412, what + " has been deleted in the meantime. Nothing was changed.");
        }
        if (!versions.contains(present.get()) && !versions.contains("*")) {
            throw new HttpError(
                    412,
                    what + " has been changed in the meantime: its version is " + present.get() + ", not "
                            + String.join(", ", versions) + ". Nothing was changed; read it again.");
        }
    }
}
