package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.SlipwayClient;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.time.Retry;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterValuesTest {
    private int status = 200;
    private int openGate;
    private String body = "{'value':'first'}";
    private final ClusterValues values = new ClusterValues(
            new SlipwayClient(new LoopbackTransport(
                    request -> CompletableFuture.completedStage(HttpResponse.json(status, body.replace('\'', '"'))))),
            "shop/connect",
            Retry.NEVER,
            new Reach("db"::equals, (host, port) -> port == openGate));

    @Test
    void aSecretOutlastsTheMastersButNotItsRemoval() {
        assertThat(values.secret("/shop/connect/db")).isEqualTo("first");
        body = "{'value':'second'}";
        assertThat(values.secret("shop/connect/db")).isEqualTo("second");
        status = 503;
        assertThat(values.secret("shop/connect/db")).isEqualTo("second");
        status = 404;
        assertThatThrownBy(() -> values.secret("shop/connect/db")).hasMessageContaining("there is no secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/db", "shop/connect2/db", "shop/connect/../db"})
    void otherSecretsAreRefused(String path) {
        assertThatThrownBy(() -> values.secret(path)).hasMessageEndingWith("slipway secret create shop/connect/db");
    }

    @Test
    void severalNodesAreReachedByTheirVirtualIpEvenIfOnlyOneRuns() {
        body = "{'address':['a:1'],'vip':'db:5432','app':{'instances':1}}";
        assertThat(values.endpoint("shop/db/sql", "host")).isEqualTo("a");
        body = "{'address':['a:1'],'vip':'db:5432','app':{'instances':3}}";
        assertThat(values.endpoint("shop/db/sql", "port")).isEqualTo("5432");
        assertThatThrownBy(() -> values.endpoint("db", "host")).hasMessageContaining("expected APP/PORT:host");
    }

    @Test
    void withoutDnsTheOpenGateShowsThePrimary() {
        body =
                "{'address':['a:1','a:3'],'vip':'unknown:5432','app':{'instances':3,'portDefinitions':[{},{'labels':{'SLIPWAY_VIP_GATE':'5432'}}],"
                        + "'tasks':[{'host':'a','ports':[1,2]},{'host':'a','ports':[3,4]}]}}";
        openGate = 4;
        assertThat(values.address("db/sql")).isEqualTo("a:3");
        openGate = 0;
        assertThat(values.address("db/sql")).as("during a failover").isEqualTo("a:3");
        openGate = 2;
        assertThat(values.address("db/sql")).isEqualTo("a:1");
    }
}
