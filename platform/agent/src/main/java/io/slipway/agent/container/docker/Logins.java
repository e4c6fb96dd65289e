package io.slipway.agent.container.docker;

import io.slipway.agent.container.ImageSource;
import io.slipway.artifacts.image.CredentialHelper;
import io.slipway.artifacts.image.ImageName;
import io.slipway.artifacts.image.RegistryLogin;
import io.slipway.json.Json;
import io.slipway.mesosapi.PullLogin;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The login with which a task's image is pulled. Blocks.
 *
 * @param stored from a secret or a file
 * @param helper from the agent's file; it takes precedence
 * @param holder what stays the same when the password changes: the agent, or the path of a secret; empty if unknown,
 *     and for a {@link PullLogin}, whose path a later team of the same name has too
 * @param remark for a pull that fails without a login
 */
record Logins(Optional<RegistryLogin> stored, Optional<CredentialHelper> helper, String holder, String remark) {

    private static final int MAX_BYTES = 1 << 20;

    /**
     * What one request to the engine is sent with.
     *
     * @param remark to append to its error
     */
    record Attempt(Map<String, String> headers, String remark) {
        @Override
        public String toString() {
            return headers.keySet() + remark;
        }
    }

    /**
     * The first login for the image's registry: in the task's secret, in a configuration that it has fetched, in that
     * of the agent. Only the last can name a helper, because that runs with the agent's rights.
     *
     * @throws IllegalArgumentException if one of them is not valid; the message is for users
     */
    static Logins find(ImageName image, ImageSource task, @Nullable Path sandbox, @Nullable Path ofAgent)
            throws IOException {
        String remark = "";
        for (Config config : ofTask(task, sandbox)) {
            Optional<RegistryLogin> login = RegistryLogin.find(config.content, image.registry(), config.name);
            if (login.isPresent()) {
                return new Logins(login, Optional.empty(), config.holder, "");
            }
            if (CredentialHelper.isExpected(config.content, image.registry(), config.name)) {
                remark = "; " + config.name
                        + " names a credential helper, but agents only run those of their setting docker-config";
            }
        }
        if (ofAgent == null) {
            return new Logins(Optional.empty(), Optional.empty(), "", remark);
        }
        byte[] config = read(ofAgent);
        String name = "the agent's file " + ofAgent;
        Optional<CredentialHelper> helper = CredentialHelper.find(config, image.registry(), name);
        if (helper.isEmpty() && CredentialHelper.isExpected(config, image.registry(), name)) {
            remark +=
                    "; the credsStore in " + name + " was not asked, because its auths do not list " + image.registry();
        }
        return new Logins(RegistryLogin.find(config, image.registry(), name), helper, "agent", remark);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Config(String name, byte[] content, String holder) {}

    private static List<Config> ofTask(ImageSource task, @Nullable Path sandbox) throws IOException {
        List<Config> configs = new ArrayList<>();
        if (task.pullConfig() != null) {
            configs.add(new Config(
                    "the secret for pulling the image",
                    task.pullConfig().getBytes(StandardCharsets.UTF_8),
                    task.pullSecret() == null || PullLogin.isOne(task.pullSecret())
                            ? ""
                            : "secret " + task.pullSecret()));
        }
        if (sandbox != null) {
            for (String name : List.of(".docker/config.json", ".dockercfg")) {
                Path file = sandbox.resolve(name);
                // A fetched link could lead to the logins of others.
                if (Files.isRegularFile(file) && file.toRealPath().startsWith(sandbox.toRealPath())) {
                    configs.add(new Config("the fetched file " + name, read(file), ""));
                }
            }
        }
        return configs;
    }

    private static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_BYTES);
        }
    }

    /** The names under which {@link ImageRecords} knows what this login has pulled. It needs no helper. */
    List<String> origins(ImageName image) {
        if (stored.isEmpty() && helper.isEmpty()) {
            return List.of(ImageRecords.OPEN);
        }
        return Stream.concat(
                        Stream.of(holder).filter(known -> !known.isEmpty()),
                        stored.stream().map(login -> Sha256.of(header(login, image))))
                .toList();
    }

    /** Asks the helper for a fresh login. If that fails, the image may still be public. */
    Attempt attempt(ImageName image) {
        Optional<RegistryLogin> login = stored;
        String why = stored.isPresent() ? "" : remark;
        if (helper.isPresent()) {
            try {
                login = Optional.of(helper.get().ask(System.getenv().getOrDefault("PATH", "")));
                why = "; the login was from " + helper.get().program();
            } catch (IOException e) {
                why = "; on the agent, " + e.getMessage();
            }
        }
        return new Attempt(
                login.map(found -> Map.of("X-Registry-Auth", header(found, image)))
                        .orElse(Map.of()),
                why);
    }

    private static String header(RegistryLogin login, ImageName image) {
        return Base64.getUrlEncoder()
                .encodeToString(Json.bytes(Json.object()
                        .put("username", login.user())
                        .put("password", login.password())
                        .put("identitytoken", login.identityToken())
                        .put("serveraddress", image.registry())));
    }
}
