package io.slipway.pipeline.timeseries.ingest.remotewrite;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.ingest.PointStream;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;
import org.xerial.snappy.Snappy;

/**
 * {@code POST /api/v1/write}: Prometheus' remote write 1.0. Prometheus drops what is answered with 400 and repeats what
 * is answered with 503. Thread-safe.
 */
public final class RemoteWriteApi implements Endpoint {
    /** The path. */
    public static final String PATH = "/api/v1/write";

    private static final String VERSION_2 = "io.prometheus.write.v2";

    private final Store store;
    private final LongAdder written;
    private final SeriesCache<WriteMessage.Labels> known = new SeriesCache<>();

    /** @param written counts the stored points */
    public RemoteWriteApi(Store store, LongAdder written) {
        this.store = store;
        this.written = written;
    }

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("POST")) {
            return Response.error(405, PATH + " does not support " + request.method() + ", expected POST");
        }
        if (request.contentType().contains(VERSION_2)) {
            return Response.error(415, "remote write 2.0 is not supported, expected 1.0 (prometheus.WriteRequest)");
        }
        try {
            byte[] body = request.body();
            if (Snappy.uncompressedLength(body) > WebServer.MAX_BODY) {
                return Response.error(413, "the decompressed body is longer than " + WebServer.MAX_BODY + " bytes");
            }
            return write(Snappy.uncompress(body));
        } catch (IOException e) {
            return Response.error(
                    400, "the body is not a prometheus.WriteRequest in Snappy's block format: " + e.getMessage());
        } catch (StoreException e) {
            return Response.error(e.status(), String.valueOf(e.getMessage()));
        }
    }

    private Response write(byte[] message) throws IOException {
        var points = new PointStream(store, written);
        var content = new WriteMessage(message, known, points);
        content.read();
        points.flush();
        return content.problems().isEmpty() ? Response.empty(204) : Response.errors(400, content.problems());
    }
}
