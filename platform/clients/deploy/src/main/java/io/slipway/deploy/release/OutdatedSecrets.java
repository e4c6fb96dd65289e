package io.slipway.deploy.release;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;

/** A release that changes nothing replaces no task, so tasks keep the values of secrets that have changed. */
final class OutdatedSecrets {

    private OutdatedSecrets() {}

    /** The warnings for an app or pod that keeps its tasks. */
    static List<String> warnings(SlipwayClient client, Json definition) {
        String id = definition.get("id").text("");
        try {
            return definition.get("secrets").fields().values().stream()
                    .map(secret -> secret.get("source").text(""))
                    .distinct()
                    .flatMap(path -> client.secrets().describe(path).stream())
                    .filter(secret ->
                            secret.users().stream().anyMatch(user -> user.id().equals(id) && user.outdated() > 0))
                    .map(secret -> "its tasks keep an earlier value of a secret until 'slipway secret restart "
                            + secret.path() + "'")
                    .toList();
        } catch (ClientException e) {
            return List.of("cannot check whether its secrets have changed: " + e.getMessage());
        }
    }
}
