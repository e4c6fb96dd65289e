package io.slipway.cli.demo;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import java.util.List;
import java.util.Optional;

/** What the demo's Spark and its job need on a cluster with logins. The account is only a developer of Spark. */
record SparkAccount(SlipwayClient client) {
    /** The secret with its API token. */
    static final String TOKEN = "spark/demo-account";

    /** A copy, because drivers only get secrets that the account may use. */
    private static final String CASSANDRA = "spark/demo-cassandra";

    private static final String USER = "demo-spark";
    private static final int PASSWORD_BYTES = 20;

    /** For a new installation of Spark; {@link #create} has to follow. */
    Json options() {
        return client.hasFeature("auth")
                ? Json.object()
                        .with("service", Json.object().with("account-token", TOKEN))
                        .with("drivers", Json.object().with("secrets", "CASSANDRA_PASSWORD=" + CASSANDRA))
                : Json.object();
    }

    boolean exists() {
        return client.hasFeature("auth") && client.secrets().describe(TOKEN).isPresent();
    }

    /** @param cassandra the id of the pipeline's Cassandra */
    void create(String cassandra) {
        if (!client.hasFeature("auth")) {
            return;
        }
        remove();
        client.accounts()
                .addPerson(USER, "Spark of 'slipway demo'", Ids.secure().hex(PASSWORD_BYTES));
        client.accounts().grant(USER, "developer", "/" + BatchDemo.SPARK);
        client.secrets()
                .create(
                        CASSANDRA,
                        client.secrets()
                                .find(cassandra.substring(1) + "/password")
                                .orElse("none"));
        Json token = client.accounts().newToken("demo", "366d", Optional.of(USER));
        client.secrets().create(TOKEN, token.get("token").text(""));
    }

    void remove() {
        if (client.accounts().users().stream()
                .anyMatch(user -> user.get("uid").text("").equals(USER))) {
            client.accounts().remove(USER);
        }
        for (String path : List.of(CASSANDRA, TOKEN)) {
            client.secrets().describe(path).ifPresent(_ -> client.secrets().remove(path, true));
        }
    }
}
