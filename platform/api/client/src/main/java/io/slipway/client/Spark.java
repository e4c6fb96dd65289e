package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.WriteNulls;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

    /**
     * A driver that the service runs or has run.
     *
     * @param since when its state last changed
     */
    @WriteNulls
    public record Driver(
            String id,
            String name,
            String mainClass,
            String state,
            String message,
            Instant submitted,
            Instant since,
            int attempt,
            Optional<String> host,
            Optional<Integer> exitCode)
            implements JsonRecord {}

    /**
     * An application with its executors.
     *
     * @param submission the id of its driver, if the service runs that
     * @param reason why it waits for executors, or has ended; may be empty
     * @param ui the path of its pages below the service
     * @param wanted how many executors it asks for
     */
    @WriteNulls
    public record Application(
            String id,
            String name,
            String user,
            Optional<String> submission,
            long version,
            Instant started,
            Optional<Instant> ended,
            String reason,
            Optional<String> ui,
            Optional<Integer> priority,
            boolean revocable,
            int allowedCores,
            int wanted,
            List<Executor> executors)
            implements JsonRecord {}

    /** An executor of an application. */
    @WriteNulls
    public record Executor(
            int id,
            int profile,
            int cores,
            long memoryMb,
            String state,
            boolean released,
            boolean preempted,
            String host,
            String agent,
            Instant since,
            Optional<Integer> exitCode,
            String message) {}

    /**
     * What the service has of a file.
     *
     * @param received in bytes
     * @param address for tasks; the file's name must be added
     */
    public record Upload(boolean complete, long received, String address) implements JsonRecord {}

    private <T extends Record> List<T> list(String path, Class<T> type) {
        return call("GET", path, Json.MISSING).items().stream()
                .map(one -> ApiClient.decode(one, type, base + path))
                .toList();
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
    public List<Driver> drivers() {
        return list("/submissions", Driver.class);
    }

    /** The applications with their executors, oldest first. */
    public List<Application> applications() {
        return list("/applications", Application.class);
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
        call("DELETE", "/applications/" + Paths.segment(id), Json.MISSING);
    }

    /** What the service has of a file. */
    public Upload file(String sha256) {
        return ApiClient.decode(call("GET", "/files/" + sha256, Json.MISSING), Upload.class, base);
    }

    /** Uploads the next piece of a file with {@code size} bytes. */
    public void upload(String sha256, long offset, long size, byte[] piece) {
        call("PUT", "/files/" + sha256 + "?offset=" + offset + "&size=" + size, "application/octet-stream", piece);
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
