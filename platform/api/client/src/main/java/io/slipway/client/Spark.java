package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/** The Spark service: {@code /service/<name>/v1}. Thread-safe. */
public final class Spark {
    private static final String TOKEN = "X-Slipway-Spark-Token";

    private final ApiClient api;
    private final String base;
    private final String token;

    /** @param token the service's own token; empty if it needs none */
    Spark(ApiClient api, String service, String token) {
        this.api = api;
        this.base = Paths.below("/service", service) + "/v1";
        this.token = token;
    }

    private Json call(String method, String path, Json body) {
        byte[] bytes = body.isMissing() ? new byte[0] : body.toString().getBytes(StandardCharsets.UTF_8);
        return call(method, path, "application/json", bytes);
    }

    private Json call(String method, String path, String type, byte[] body) {
        Headers headers = Headers.of("Accept", "application/json");
        headers = body.length == 0 ? headers : headers.with("Content-Type", type);
        HttpRequest request =
                ApiClient.request(method, base + path, token.isEmpty() ? headers : headers.with(TOKEN, token), body);
        byte[] answer = api.call(request).body();
        return answer.length == 0 ? Json.MISSING : Json.parse(answer);
    }

    /** The drivers that the service runs or has run, oldest first. */
    public Json drivers() {
        return call("GET", "/submissions", Json.MISSING);
    }

    /** The applications with their executors, oldest first. */
    public Json applications() {
        return call("GET", "/applications", Json.MISSING);
    }

    /**
     * Runs a driver.
     *
     * @param submission as in Spark's REST protocol: {@code appResource}, {@code mainClass}, {@code appArgs}, {@code
     *     sparkProperties}, {@code environmentVariables}
     * @return the id of the driver
     */
    public String submit(Json submission) {
        return call("POST", "/submissions/create", submission)
                .get("submissionId")
                .text("");
    }

    /** Ends a driver. Returns {@code success} and a {@code message}. */
    public Json killDriver(String id) {
        return call("POST", "/submissions/kill/" + Paths.segment(id), Json.MISSING);
    }

    /** Ends an application: its driver stops, and its executors leave. */
    public void endApplication(String id) {
        Json unused = call("DELETE", "/applications/" + Paths.segment(id), Json.MISSING);
    }

    /**
     * What the service has of a file: {@code complete}, the number of bytes {@code received}, and the {@code address}
     * for tasks, to which the file's name must be added.
     */
    public Json file(String sha256) {
        return call("GET", "/files/" + sha256, Json.MISSING);
    }

    /** Uploads the next piece of a file with {@code size} bytes. */
    public void upload(String sha256, long offset, long size, byte[] piece) {
        Json unused = call(
                "PUT", "/files/" + sha256 + "?offset=" + offset + "&size=" + size, "application/octet-stream", piece);
    }

    /**
     * Reads the output of a driver, or of an executor.
     *
     * @param id of a driver, or with an executor also of an application
     * @param stream {@code stdout} or {@code stderr}
     * @param offset the first byte to read
     * @return the bytes from the offset; empty at the end
     */
    public byte[] log(String id, OptionalInt executor, String stream, long offset) {
        String path = base + "/log/" + Paths.segment(id) + "?stream=" + stream + "&offset=" + offset
                + (executor.isPresent() ? "&executor=" + executor.getAsInt() : "");
        return api.call(ApiClient.request("GET", path, Headers.of("Accept", "text/plain"), new byte[0]))
                .body();
    }
}
