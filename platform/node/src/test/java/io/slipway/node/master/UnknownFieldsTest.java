package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.frontdoor.UnknownFields;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownFieldsTest {
    private static HttpResponse send(HttpRequest request) {
        return new UnknownFields(Components.PATHS, any -> CompletableFuture.completedStage(HttpResponse.empty(200)))
                .handle(request)
                .toCompletableFuture()
                .join();
    }

    private static List<String> warnings(HttpRequest request) {
        return send(request).headers().all("X-Slipway-Warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PATCH | /system/v1/backups/schedule                          | {"keep_days":90} | keepDays
            POST  | /slipway/v1/releases/r/abort?force=true&rolback=false | ''               | rollback
            """)
    void ownRoutesRefuseAndSuggestWhatWasMeant(String method, String path, String body, String meant) {
        HttpResponse.Full response = (HttpResponse.Full) send(HttpRequest.json(method, path, body));

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("did you mean '" + meant + "'?");
    }

    @Test
    void theRoutesOfOtherSystemsOnlyWarn() {
        assertThat(warnings(HttpRequest.json("PUT", "/v2/apps/a?forse=true", "{}")))
                .containsExactly("the parameter 'forse' is unknown and was ignored; did you mean 'force'?");
    }

    @Test
    void aMisspeltDryRunIsNotCarriedOut() {
        assertThat(Stream.of("dryrun=true", "dry_run", "dryRun=true", "dryrun=false"))
                .map(query -> send(HttpRequest.json("POST", "/slipway/v1/releases?" + query, "{}"))
                        .status())
                .containsExactly(400, 400, 200, 400);
    }

    @Test
    void doesNotReadASecretThatIsSentAsItIs() {
        HttpRequest request = HttpRequest.json("PUT", "/secrets/v1/secret/default/a", "{\"hush\":1}");

        assertThat(warnings(request.withHeaders(Headers.of("Content-Type", "application/octet-stream"))))
                .isEmpty();
    }
}
