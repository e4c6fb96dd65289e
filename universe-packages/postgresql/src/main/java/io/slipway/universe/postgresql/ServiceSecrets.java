package io.slipway.universe.postgresql;

import io.slipway.client.ClientException;
import io.slipway.client.Secret;
import io.slipway.client.Secrets;
import io.slipway.runtime.id.Ids;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The secrets below the service's name, which its tasks may read and write. */
record ServiceSecrets(Secrets store, String service) {
    static String randomPassword() {
        return Ids.secure().hex(20);
    }

    String pathOf(String user) {
        return service + "/users/" + user;
    }

    Optional<String> password(String path) {
        return store.find(path).map(value -> value.replaceFirst("[\r\n]+\\z", ""));
    }

    /** By path. Unlike reading the values, this leaves no lines in the audit log. */
    Map<String, List<Secret.Version>> versions() {
        return store.describeAll(service).stream().collect(Collectors.toMap(Secret::path, Secret::versions));
    }

    /** Creates the user's secret unless it exists. */
    void provide(String user) {
        create(pathOf(user), randomPassword());
    }

    /** The value of the node that came first. */
    String internal(String proposed) {
        create(service + "/internal", proposed);
        return store.find(service + "/internal").orElseThrow();
    }

    void set(String name, String value) {
        String path = service + "/" + name;
        create(path, value);
        if (!store.find(path).equals(Optional.of(value))) {
            store.change(path, value);
        }
    }

    private void create(String path, String value) {
        try {
            if (store.find(path).isEmpty()) {
                store.create(path, value);
            }
        } catch (ClientException e) {
            if (e.status() == 401 || e.status() == 403) {
                throw new IllegalStateException(
                        "this task may not write the secret " + path + ". With logins but without TLS,"
                                + " set the option service.account-token to a secret with the token of a"
                                + " developer of /"
                                + service,
                        e);
            } else if (e.status() != 409) {
                throw e;
            }
        }
    }
}
