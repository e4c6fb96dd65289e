package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.frontdoor.AboutApi;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.node.process.Distribution;
import io.slipway.replication.LogException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AboutApiTest {
    private static final HttpRequest ASKED = HttpRequest.get("/system/v1/about");

    private String cluster = "c-1";
    private boolean several = true;
    private final AboutApi api =
            new AboutApi(() -> cluster, "staging", true, false, false, () -> several, Optional::empty);

    private static HttpResponse.Full ask(AboutApi api, HttpRequest request) {
        return (HttpResponse.Full) api.handle(request).toCompletableFuture().join();
    }

    @Test
    void returnsVersionClusterAndFeatures() {
        assertThat(ask(api, ASKED).text())
                .isEqualTo(
                        "{\"version\":\"" + Distribution.VERSION
                                + "\",\"cluster_id\":\"c-1\",\"cluster_name\":\"staging\",\"features\":"
                                + "{\"auth\":true,\"tls\":false,\"several_masters\":true,\"task_tokens\":false,\"packages\":true}}");
    }

    @Test
    void omitsAnUnknownClusterId() {
        cluster = "";
        several = false;
        assertThat(ask(api, ASKED).text()).doesNotContain("cluster_id").contains("\"several_masters\":false");
    }

    @Test
    void saysWhenItsCertificateExpires() {
        AboutApi secure = new AboutApi(
                () -> cluster,
                "staging",
                true,
                true,
                true,
                () -> several,
                () -> Optional.of(Instant.parse("2027-03-01T12:00:00Z")));
        assertThat(ask(secure, ASKED).text()).contains("\"certificate_expires\":\"2027-03-01T12:00:00Z\"");
    }

    @Test
    void refusesOtherMethodsThanGet() {
        HttpRequest change = HttpRequest.of("POST", ASKED.path(), Headers.NONE, new byte[0]);
        assertThat(ask(api, change).status()).isEqualTo(405);
    }

    @Test
    void reportsAClosedLog() {
        AboutApi closed = new AboutApi(
                () -> cluster,
                "staging",
                true,
                false,
                false,
                () -> {
                    throw new LogException("the log is closed", null);
                },
                Optional::empty);
        assertThat(ask(closed, ASKED).status()).isEqualTo(503);
    }

    @Test
    void anyRoleCanReadItOnEachMaster() {
        assertThat(Components.PATHS.need(ASKED)).isEqualTo(Need.VIEW);
        assertThat(Components.PATHS.follower(ASKED)).isEqualTo(Follower.HERE);
    }
}
