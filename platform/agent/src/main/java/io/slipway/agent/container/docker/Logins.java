package io.slipway.agent.container.docker;

import io.slipway.artifacts.image.ImageName;
import io.slipway.artifacts.image.RegistryLogin;
import io.slipway.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the login with which a task's image is pulled. Blocks. */
final class Logins {
    private static final int MAX_BYTES = 1 << 20;

    private Logins() {}

    /**
     * The first login for the image's registry: in the task's secret, in a configuration that it has fetched, in that
     * of the agent.
     *
     * @throws IllegalArgumentException if one of them is not valid; the message is for users
     */
    static Optional<RegistryLogin> find(
            ImageName image, @Nullable String secret, @Nullable Path sandbox, @Nullable Path ofAgent)
            throws IOException {
        Optional<RegistryLogin> login = secret == null
                ? Optional.empty()
                : RegistryLogin.find(
                        secret.getBytes(StandardCharsets.UTF_8), image.registry(), "the secret for pulling the image");
        for (String name : List.of(".docker/config.json", ".dockercfg")) {
            if (sandbox == null) {
                break;
            }
            Path file = sandbox.resolve(name);
            // A fetched link could lead to the logins of others.
            if (login.isEmpty()
                    && Files.isRegularFile(file)
                    && file.toRealPath().startsWith(sandbox.toRealPath())) {
                login = read(file, image, "the fetched file " + name);
            }
        }
        return login.isPresent() || ofAgent == null ? login : read(ofAgent, image, "the agent's file " + ofAgent);
    }

    private static Optional<RegistryLogin> read(Path file, ImageName image, String source) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return RegistryLogin.find(in.readNBytes(MAX_BYTES), image.registry(), source);
        }
    }

    /** The value of the header {@code X-Registry-Auth}. */
    static String header(RegistryLogin login, ImageName image) {
        return Base64.getUrlEncoder()
                .encodeToString(Json.bytes(Json.object()
                        .put("username", login.user())
                        .put("password", login.password())
                        .put("identitytoken", login.identityToken())
                        .put("serveraddress", image.registry())));
    }
}
