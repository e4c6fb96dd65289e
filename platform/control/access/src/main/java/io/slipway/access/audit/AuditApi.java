package io.slipway.access.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.loop.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /system/v1/audit}: the lines that an {@link AuditQuery} selects, oldest first, as {@code {"audit":[...]}}.
 * Followers deliver theirs with {@code POST /system/v1/audit/lines}. Thread-safe.
 */
record AuditApi(ClusterAudit audit) implements HttpHandler {
    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        if (request.method().equals("POST") && request.path().equals("/lines")) {
            return receive(request);
        }
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return refuse(405, "the audit log can only be read: GET /system/v1/audit?last=100");
        }
        try {
            return audit.read(AuditQuery.of(request.query())).thenApply(AuditApi::answer);
        } catch (IllegalArgumentException e) {
            return refuse(400, String.valueOf(e.getMessage()));
        }
    }

    private CompletionStage<HttpResponse> receive(HttpRequest request) {
        ClusterAudit.Delivery delivery;
        try {
            delivery = JsonCodec.PLAIN.read(request.body(), ClusterAudit.Delivery.class);
        } catch (JsonException e) {
            return refuse(400, "the body cannot be read: " + e.getMessage());
        }
        if (!audit.isFromMaster(delivery)) {
            return refuse(403, "only masters add lines to the audit log");
        }
        return audit.append(delivery.copied())
                .<HttpResponse>thenApply(taken -> taken
                        ? HttpResponse.message(200, "copied")
                        : HttpResponse.message(409, "the lines do not continue their file"))
                .exceptionally(failure -> HttpResponse.message(
                        503, String.valueOf(Failures.cause(failure).getMessage())));
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedStage(HttpResponse.message(status, why));
    }

    private static HttpResponse answer(List<AuditLine> lines) {
        ObjectNode body = Json.object();
        body.putArray("audit").addAll(lines.stream().map(AuditLine::json).toList());
        HttpResponse.Full answer = HttpResponse.json(200, body.toString());
        return new HttpResponse.Full(200, answer.headers().with("Cache-Control", "no-store"), answer.body());
    }
}
