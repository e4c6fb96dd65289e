package io.slipway.pipeline.timeseries.ingest.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics in OTLP over HTTP. Clients repeat what is answered with 503, and log the message of a partial success.
 * Thread-safe.
 *
 * @param written counts the stored points
 * @see <a href="https://opentelemetry.io/docs/specs/otlp/#otlphttp">the specification</a>
 */
public record OtlpApi(Store store, LongAdder written) implements Endpoint {
    /** That of the specification, and those of Prometheus and VictoriaMetrics. */
    public static final Set<String> PATHS =
            Set.of("/v1/metrics", "/api/v1/otlp/v1/metrics", "/opentelemetry/v1/metrics");

    private static final String PROTOBUF = "application/x-protobuf";

    /** The number of the field {@code message} in {@code google.rpc.Status}. */
    private static final int STATUS_MESSAGE = 2;

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("POST")) {
            return Response.error(405, request.path() + " does not support " + request.method() + ", expected POST");
        }
        boolean json = request.contentType().startsWith("application/json");
        if (!json && !request.contentType().startsWith(PROTOBUF)) {
            return Response.json(
                    415,
                    Map.of(
                            "message",
                            "the content type is '" + request.contentType() + "', expected " + PROTOBUF
                                    + " or application/json"));
        }
        var writer = new PointWriter(store);
        var message = new MetricsMessage((points, ends) -> {
            writer.writeEnds(ends);
            writer.write(points);
            written.add(points.size());
        });
        try {
            byte[] body = request.unpackedBody();
            ExportMetricsServiceResponse answer = message.read(
                    json ? JsonEncoding.toProtobuf(body, ExportMetricsServiceRequest.getDescriptor()) : body);
            return json ? inJson(answer) : new Response(200, PROTOBUF, answer::writeTo);
        } catch (Request.TooLongException e) {
            return error(json, 413, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return error(json, 400, "the body is not an ExportMetricsServiceRequest: " + e.getMessage());
        } catch (StoreException e) {
            return error(json, e.status(), String.valueOf(e.getMessage()));
        }
    }

    private static Response inJson(ExportMetricsServiceResponse answer) {
        var part = answer.getPartialSuccess();
        var fields = Map.of(
                "rejectedDataPoints",
                Long.toString(part.getRejectedDataPoints()),
                "errorMessage",
                part.getErrorMessage());
        return Response.json(200, answer.hasPartialSuccess() ? Map.of("partialSuccess", fields) : Map.of());
    }

    private static Response error(boolean json, int status, String text) {
        if (json) {
            return Response.json(status, Map.of("message", text));
        }
        UnknownFieldSet.Field message = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
        return new Response(
                status,
                PROTOBUF,
                UnknownFieldSet.newBuilder().addField(STATUS_MESSAGE, message).build()::writeTo);
    }
}
