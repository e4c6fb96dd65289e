package io.slipway.cli.demo;

import io.slipway.client.SlipwayClient;
import io.slipway.runtime.id.Ids;
import java.util.List;
import java.util.Optional;

/**
 * An account of a demo, for a cluster with logins.
 *
 * @param secret has its API token
 */
record DemoAccount(SlipwayClient client, String user, String secret) {
    private static final int PASSWORD_BYTES = 20;

    boolean exists() {
        return client.about().features().auth()
                && client.secrets().describe(secret).isPresent();
    }

    /** Creates it anew, as a developer of these paths. */
    void create(List<String> paths) {
        remove();
        client.accounts().addPerson(user, "Made by 'slipway demo'", Ids.secure().hex(PASSWORD_BYTES));
        paths.forEach(path -> client.accounts().grant(user, "developer", path));
        client.secrets()
                .create(
                        secret,
                        client.accounts()
                                .newToken("demo", "366d", Optional.of(user))
                                .token());
    }

    void remove() {
        if (client.accounts().users().stream().anyMatch(known -> known.uid().equals(user))) {
            client.accounts().remove(user);
        }
        client.secrets().describe(secret).ifPresent(_ -> client.secrets().remove(secret, true));
    }
}
