package io.slipway.universe.spark.http;

import io.slipway.client.Spark;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.json.Json;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The routes for uploaded files. Who knows the hash of a file may read it, so agents need no token. Large files arrive
 * in pieces.
 */
final class FileRoutes {
    private static final Headers BINARY = Headers.of("Content-Type", "application/octet-stream");
    private static final String NUMBER = "\\d{1,15}";

    private final Uploads uploads;
    private final String address;

    private FileRoutes(Uploads uploads, String address) {
        this.uploads = uploads;
        this.address = address;
    }

    /** @param address the address of the API for tasks */
    static void add(Router router, Uploads uploads, String address) {
        FileRoutes routes = new FileRoutes(uploads, address);
        router.on("GET", "/v1/files/{sha256}", routes::state)
                .on("PUT", "/v1/files/{sha256}", routes::add)
                .on("GET", "/v1/files/{sha256}/{name}", routes::read);
    }

    private CompletionStage<HttpResponse> state(HttpRequest request, PathParameters parameters) {
        String hash = hash(parameters);
        boolean complete = uploads.find(hash).isPresent();
        return Replies.done(Replies.json(new Spark.Upload(
                complete, complete ? 0 : uploads.received(hash), address + "/v1/files/" + hash + "/")));
    }

    private static String hash(PathParameters parameters) {
        String hash = parameters.get("sha256");
        // Anything else could name another file.
        return hash.matches("[0-9a-f]{64}") ? hash : "0".repeat(64);
    }

    private CompletionStage<HttpResponse> add(HttpRequest request, PathParameters parameters) {
        String offset = request.query().first("offset").orElse("");
        String size = request.query().first("size").orElse("");
        if (!parameters.get("sha256").equals(hash(parameters)) || !offset.matches(NUMBER) || !size.matches(NUMBER)) {
            return Replies.done(HttpResponse.message(
                    400, "expected PUT /v1/files/<SHA-256 in lower case>?offset=<bytes before>&size=<bytes in all>"));
        }
        try {
            boolean complete =
                    uploads.add(hash(parameters), Long.parseLong(offset), Long.parseLong(size), request.body());
            return Replies.done(Replies.json(Json.object().put("complete", complete)));
        } catch (UploadException e) {
            return Replies.done(HttpResponse.message(409, Replies.message(e)));
        }
    }

    private CompletionStage<HttpResponse> read(HttpRequest request, PathParameters parameters) {
        Optional<Path> file = uploads.find(hash(parameters));
        return Replies.done(file.<HttpResponse>map(found -> new HttpResponse.File(200, BINARY, found))
                .orElseGet(() -> HttpResponse.message(
                        404, "the file " + parameters.get("name") + " was not uploaded, or has made room for others")));
    }
}
