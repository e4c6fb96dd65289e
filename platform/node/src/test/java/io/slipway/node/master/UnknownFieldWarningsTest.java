package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.frontdoor.UnknownFieldWarnings;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnknownFieldWarningsTest {
    private static HttpResponse send(HttpRequest request) {
        return new UnknownFieldWarnings(
                        Components.PATHS, any -> CompletableFuture.completedStage(HttpResponse.empty(200)))
                .handle(request)
                .toCompletableFuture()
                .join();
    }

    private static List<String> warnings(HttpRequest request) {
        return send(request).headers().all("X-Slipway-Warning");
    }

    @Test
    void suggestsWhatWasMeant() {
        assertThat(warnings(HttpRequest.json("PATCH", "/system/v1/backups/schedule", "{\"keep_days\":90}")))
                .singleElement()
                .asString()
                .endsWith("did you mean 'keepDays'?");
        assertThat(warnings(HttpRequest.json("POST", "/slipway/v1/releases/r/abort?force=true&rolback=false", "")))
                .singleElement()
                .asString()
                .endsWith("did you mean 'rollback'?");
    }

    @Test
    void aMisspeltDryRunIsNotCarriedOut() {
        assertThat(Stream.of("dryrun=true", "dry_run", "dryRun=true", "dryrun=false"))
                .map(query -> send(HttpRequest.json("POST", "/slipway/v1/releases?" + query, "{}"))
                        .status())
                .containsExactly(400, 400, 200, 200);
    }

    @Test
    void doesNotReadASecretThatIsSentAsItIs() {
        HttpRequest request = HttpRequest.json("PUT", "/secrets/v1/secret/default/a", "{\"hush\":1}");

        assertThat(warnings(request.withHeaders(Headers.of("Content-Type", "application/octet-stream"))))
                .isEmpty();
    }
}
