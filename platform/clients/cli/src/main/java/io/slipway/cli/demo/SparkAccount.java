package io.slipway.cli.demo;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;

/**
 * What the demo's Spark and its job need on a cluster with logins. The account is only a developer of Spark.
 */
record SparkAccount(SlipwayClient client) {
    /** The secret with its API token. */
    static final String TOKEN = "spark/demo-account";

    /** A copy, because drivers only get secrets that the account may use. */
    private static final String CASSANDRA = "spark/demo-cassandra";

    private DemoAccount account() {
        return new DemoAccount(client, "demo-spark", TOKEN);
    }

    /** For a new installation of Spark; {@link #create} has to follow. */
    Json options() {
        return client.about().features().auth()
                ? Json.object()
                        .with("service", Json.object().with("account-token", TOKEN))
                        .with("drivers", Json.object().with("secrets", "CASSANDRA_PASSWORD=" + CASSANDRA))
                : Json.object();
    }

    boolean exists() {
        return account().exists();
    }

    /** @param cassandra the id of the pipeline's Cassandra */
    void create(String cassandra) {
        if (!client.about().features().auth()) {
            return;
        }
        remove();
        account().create(List.of("/" + BatchDemo.SPARK));
        client.secrets()
                .create(
                        CASSANDRA,
                        client.secrets()
                                .find(cassandra.substring(1) + "/password")
                                .orElse("none"));
    }

    void remove() {
        account().remove();
        client.secrets().describe(CASSANDRA).ifPresent(_ -> client.secrets().remove(CASSANDRA, true));
    }
}
