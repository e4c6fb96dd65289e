package io.slipway.pipeline.timeseries.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.query.PointWriter;
import io.slipway.pipeline.timeseries.serving.Endpoint;
import io.slipway.pipeline.timeseries.serving.Request;
import io.slipway.pipeline.timeseries.serving.Response;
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
        if (!request.contentType().startsWith(PROTOBUF)) {
            return Response.json(
                    415,
                    Map.of(
                            "message",
                            "the content type is '" + request.contentType() + "', expected " + PROTOBUF
                                    + "; choose the protocol http/protobuf"));
        }
        var writer = new PointWriter(store);
        var message = new MetricsMessage((points, ends) -> {
            writer.writeEnds(ends);
            writer.write(points);
            written.add(points.size());
        });
        try {
            ExportMetricsServiceResponse answer = message.read(request.unpackedBody());
            return new Response(200, PROTOBUF, answer::writeTo);
        } catch (Request.TooLongException e) {
            return error(413, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return error(400, "the body is not an ExportMetricsServiceRequest: " + e.getMessage());
        } catch (StoreException e) {
            return error(e.status(), String.valueOf(e.getMessage()));
        }
    }

    private static Response error(int status, String text) {
        UnknownFieldSet.Field message = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
        return new Response(
                status,
                PROTOBUF,
                UnknownFieldSet.newBuilder().addField(STATUS_MESSAGE, message).build()::writeTo);
    }
}
