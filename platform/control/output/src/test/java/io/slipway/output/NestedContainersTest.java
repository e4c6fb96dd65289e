package io.slipway.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RecordIo;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class NestedContainersTest {
    private static final String CONTAINER = "{'container_id':{'value':'c'}}";

    private final List<String> typed = new CopyOnWriteArrayList<>();
    private final HttpHandler api = new NestedContainers().inFrontOf(this::agent);

    @Test
    void inputThatArrivesBeforeTheOutputIsAttachedReachesTheTerminal() {
        CompletableFuture<? extends HttpResponse> input = typeLs();
        CompletableFuture<? extends HttpResponse> output = post(
                "application/json",
                json("{'type':'ATTACH_CONTAINER_OUTPUT','attach_container_output':" + CONTAINER + "}"));

        assertThat(output.join().status()).isEqualTo(200);
        assertThat(input.join().status()).isEqualTo(200);
        assertThat(typed).containsExactly("ls\n");
    }

    @Test
    void inputAloneIsRefused() {
        HttpResponse.Full refused = (HttpResponse.Full) typeLs().join();

        assertThat(refused.status()).isEqualTo(500);
        assertThat(refused.text()).contains("send ATTACH_CONTAINER_OUTPUT too");
        assertThat(typed).isEmpty();
    }

    private CompletableFuture<? extends HttpResponse> typeLs() {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (String part : List.of(CONTAINER, "{'process_io':{'data':{'type':'STDIN','data':'bHMK'}}}")) {
            records.writeBytes(
                    RecordIo.frame(json("{'type':'ATTACH_CONTAINER_INPUT','attach_container_input':" + part + "}")));
        }
        return post(RecordIo.MEDIA_TYPE, records.toByteArray());
    }

    private CompletableFuture<? extends HttpResponse> post(String type, byte[] body) {
        Headers headers = Headers.of("Content-Type", type, "Message-Content-Type", "application/json");
        return api.handle(HttpRequest.of("POST", "/api/v1", headers, body)).toCompletableFuture();
    }

    private CompletionStage<HttpResponse> agent(HttpRequest request) {
        if (request.path().equals("/exec/s")) {
            typed.add(new String(request.body(), UTF_8));
        }
        String answer = request.path().equals("/state")
                ? "{'frameworks':[{'executors':[{'container':'c','tasks':[{'id':'t'}]}]}]}"
                : "{'id':'s'}";
        return CompletableFuture.completedStage(HttpResponse.json(200, json(answer)));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }
}
