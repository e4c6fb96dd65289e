package io.slipway.artifacts.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that knows the login for a registry, such as {@code docker-credential-ecr-login}. Only run one that the
 * owner of this process has named.
 *
 * @param server what it is asked for
 */
public record CredentialHelper(String program, String server) {

    private static final int TIMEOUT_SECONDS = 15;
    private static final int MAX_BYTES = 1 << 16;
    private static final Pattern ECR =
            Pattern.compile("\\d{12}\\.dkr\\.ecr(-fips)?\\.[a-z]{2}(-[a-z]+)+-\\d\\.amazonaws\\.com(\\.cn)?");

    /**
     * The helper that a Docker configuration has for a registry. That of {@code credsStore} only counts for the
     * registries in {@code auths}, and Amazon's for Amazon's: a helper that answers for any host would send its
     * token to whoever names an image.
     *
     * @throws IllegalArgumentException if it is not such a file
     */
    public static Optional<CredentialHelper> find(byte[] config, String registry, String source) {
        JsonNode json = RegistryLogin.parse(config, registry, source);
        String store = json.path("credsStore").asText("");
        return RegistryLogin.entries(json.path("credHelpers"), registry)
                .findFirst()
                .map(entry -> named(entry.getValue().asText(""), entry.getKey()))
                .orElseGet(() -> RegistryLogin.entries(json.path("auths"), registry)
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .or(() -> Optional.of(registry)
                                .filter(host -> store.equals("ecr-login")
                                        && ECR.matcher(host).matches()))
                        .flatMap(server -> named(store, server)));
    }

    /** Whether a configuration leaves the login for a registry to a helper, by Docker's wider rule. */
    public static boolean isExpected(byte[] config, String registry, String source) {
        return !RegistryLogin.parse(config, registry, source)
                        .path("credsStore")
                        .asText("")
                        .isEmpty()
                || find(config, registry, source).isPresent();
    }

    private static Optional<CredentialHelper> named(String name, String server) {
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(new CredentialHelper("docker-credential-" + name, server));
    }

    /**
     * Runs it. Blocks.
     *
     * @param path the folders to search, as in {@code PATH}
     * @throws IOException if it gives no login; the message is for users
     */
    public RegistryLogin ask(String path) throws IOException {
        Path file = Stream.of(path.split(File.pathSeparator, -1))
                .filter(folder -> folder.startsWith("/") && program.matches("[\\w.-]+"))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IOException(program + " is not on the PATH; install it"));
        Subprocess.Result result = Subprocess.of(file.toString(), "get")
                .input(server)
                .timeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                .outputLimit(MAX_BYTES)
                .run();
        if (!result.ok()) {
            String said = ((result.output().contains("{") ? "" : result.output()) + " " + result.errors())
                    .strip()
                    .replaceAll("\\s+", " ");
            throw new IOException(program + " ended with " + result.exitCode() + ": "
                    + said.substring(0, Math.min(300, said.length())));
        }
        return login(result.output());
    }

    private RegistryLogin login(String answer) throws IOException {
        JsonNode json;
        try {
            json = RegistryLogin.parse(answer.getBytes(StandardCharsets.UTF_8), server, program);
        } catch (IllegalArgumentException e) {
            throw new IOException(program + " did not answer with JSON", e);
        }
        String user = json.path("Username").asText("");
        String secret = json.path("Secret").asText("");
        if (secret.isEmpty()) {
            throw new IOException(program + " has no login for " + server);
        }
        return user.equals("<token>") ? new RegistryLogin("", "", secret) : new RegistryLogin(user, secret, "");
    }
}
