package io.slipway.deploy.watch;

import io.slipway.client.json.Json;
import java.util.Optional;

/** Warns of an installation without a login that no update can add. Pure. */
public final class OpenPackage {
    private OpenPackage() {}

    /** @param options those that the installation is given */
    public static Optional<String> warning(String name, Json options) {
        boolean open = name.equals("kafka")
                && !options.at("security", "login").flag(false)
                && options.at("security", "admin-password").text("").isEmpty();
        return Optional.of("this Kafka has no login, so all who reach it can read and write. No update can add a login"
                        + " or TLS: if it will need them, install it with security.login=true or security.tls before"
                        + " it has data")
                .filter(any -> open);
    }
}
