package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.compose.template.GeneratedSecret;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.HttpTransport;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.packages.render.Rendering;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Creates the secret {@code ID/password} of a package that requires a login, and the keys and the token of one that
 * uses them, with the permissions of the user. A secret that exists keeps its value. Thread-safe.
 */
public final class Logins {
    private static final String STORE = "/secrets/v1/secret/default/";
    private static final String USERS = "-users";
    private static final String FOLDERS = "([a-z0-9][a-z0-9.-]*/)+";
    private static final int PASSWORD_BYTES = 20;

    private final Upstream secrets;
    private final Predicate<String> exists;
    private final UnaryOperator<String> bcrypt;
    private final Supplier<String> nodeKey;
    private final OwnAccounts accounts;
    private final Ids ids;
    private final Clock clock;
    private final Executor worker;

    /** @param worker computes the hashes */
    public Logins(
            HttpTransport secrets,
            Predicate<String> exists,
            UnaryOperator<String> bcrypt,
            Supplier<String> nodeKey,
            OwnAccounts accounts,
            Ids ids,
            Clock clock,
            Executor worker) {
        this.clock = clock;
        this.nodeKey = nodeKey;
        this.accounts = accounts;
        this.secrets = new Upstream(secrets, "Secrets");
        this.exists = exists;
        this.bcrypt = bcrypt;
        this.ids = ids;
        this.worker = worker;
    }

    OwnAccounts accounts() {
        return accounts;
    }

    /** Whether the clients of an app need a password. */
    public static boolean isRequired(JsonNode app) {
        return !secretName(app).isEmpty() && !app.path("labels").has(ServiceLabels.PASSWORD_OPTIONAL);
    }

    static String secretName(JsonNode app) {
        return app.path("labels").path(ServiceLabels.PASSWORD).asText();
    }

    /** The path of a secret of an app; empty if it has none of this name. */
    static String source(JsonNode app, String name) {
        return app.path("secrets").path(name).path("source").asText();
    }

    /**
     * The paths of the secrets without which the tasks of a rendered app or group cannot start, and that neither exist
     * nor are provided. A secret that no task gets may be one that the package's program creates.
     */
    List<String> missing(Caller caller, JsonNode rendered) {
        String id = Rendering.id(rendered);
        boolean provides = rendered.findValue(ServiceLabels.PASSWORD) != null;
        List<String> provided = Stream.concat(
                        generated(caller, rendered).keySet().stream(),
                        Stream.of("", "-hash", USERS)
                                .filter(_ -> provides)
                                .map(end -> id.substring(1) + "/password" + end))
                .toList();
        return rendered.findParents("secrets").stream()
                .flatMap(app -> app.findValuesAsText("secret").stream().map(name -> source(app, name)))
                .map(path -> path.replaceFirst("^/", ""))
                .filter(path -> !path.isEmpty() && !provided.contains(path) && !exists.test(path))
                .toList();
    }

    /** The secrets that are created once if a package uses them, by their paths. */
    private Map<String, Supplier<CompletableFuture<String>>> generated(Caller caller, JsonNode rendered) {
        String id = Rendering.id(rendered);
        Map<String, Supplier<CompletableFuture<String>>> all = new TreeMap<>();
        all.put(id.substring(1) + "/backup-key", () -> CompletableFuture.completedFuture(ids.hex(PASSWORD_BYTES)));
        all.put(id.substring(1) + "/node-key", () -> CompletableFuture.supplyAsync(nodeKey, worker));
        accounts.roles(caller, id)
                .forEach(role -> all.put(
                        OwnAccounts.secret(id, role), () -> accounts.newToken().apply(id, role)));
        String folder = id.substring(1) + "/";
        rendered.findValuesAsText("source").stream()
                .filter(path -> path.startsWith(folder))
                .forEach(path -> GeneratedSecret.of(path.substring(folder.length()))
                        .ifPresent(secret -> all.put(path, () -> value(caller, secret, rendered))));
        return all;
    }

    private CompletableFuture<String> value(Caller caller, GeneratedSecret secret, JsonNode rendered) {
        if (!secret.isToken()) {
            return CompletableFuture.completedFuture(secret.random(ids.random()));
        }
        String key = rendered.findValues("secrets").stream()
                .map(all -> all.path(GeneratedSecret.SIGNING_KEY).path("source"))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .findFirst()
                .orElse(Rendering.id(rendered).substring(1) + "/" + GeneratedSecret.SIGNING_KEY);
        return create(caller, key, ids.hex(PASSWORD_BYTES)).thenApply(value -> secret.token(value, clock.now()));
    }

    /** Provides what a rendered app or group needs. Fails with a {@link CosmosException}. */
    public CompletableFuture<Void> provide(Caller caller, JsonNode rendered) {
        List<String> used = rendered.findValuesAsText("source");
        return CompletableFuture.allOf(generated(caller, rendered).entrySet().stream()
                        .filter(secret -> used.contains(secret.getKey())
                                && secret.getKey().matches(FOLDERS + "[\\w-]+")
                                && !exists.test(secret.getKey()))
                        .map(secret ->
                                secret.getValue().get().thenCompose(value -> create(caller, secret.getKey(), value)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> providePassword(caller, rendered));
    }

    private CompletableFuture<Void> providePassword(Caller caller, JsonNode rendered) {
        String path = Rendering.id(rendered).substring(1) + "/password";
        List<String> used = rendered.findValuesAsText("source");
        // The scheduler refuses any other id, with a better message.
        if (rendered.findValue(ServiceLabels.PASSWORD) == null
                || !used.contains(path)
                || !path.matches(FOLDERS + "password")) {
            return CompletableFuture.completedFuture(null);
        }
        return create(caller, path, ids.hex(PASSWORD_BYTES))
                .thenComposeAsync(
                        password -> Stream.of(path + "-hash", path + USERS)
                                .filter(used::contains)
                                .findFirst()
                                .map(hash -> provideHash(caller, path, hash, password.strip()))
                                .orElseGet(() -> CompletableFuture.completedFuture(null)),
                        worker);
    }

    /** The hash is followed by its password, so that a task without bcrypt sees whether it is out of date. */
    private CompletableFuture<Void> provideHash(Caller caller, String path, String hash, String password) {
        if (!password.matches("[!-~]{8,72}")) {
            throw new CosmosException(CosmosError.of(
                    "InvalidPassword",
                    "The secret [" + path + "] must have 8 to 72 characters of ASCII, without spaces"));
        }
        String wanted = hash.endsWith(USERS)
                ? "slipway:" + bcrypt.apply(password) + "\n# " + password // a file of htpasswd
                : bcrypt.apply(password) + " " + password;
        return create(caller, hash, wanted)
                .thenCompose(stored -> stored.endsWith(" " + password)
                        ? CompletableFuture.completedFuture(null)
                        : write(caller, "PATCH", hash, wanted).thenAccept(done -> {}));
    }

    /** Returns the value that the secret has afterwards. Writing comes first, because only that checks the user. */
    private CompletableFuture<String> create(Caller caller, String path, String value) {
        return write(caller, "PUT", path, value)
                .thenApply(done -> value)
                .exceptionallyCompose(failure -> Upstream.statusOf(failure) == 409
                        ? secrets.get(caller, STORE + path)
                                .thenApply(found -> found.path("value").asText())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<JsonNode> write(Caller caller, String method, String path, String value) {
        return secrets.send(
                caller,
                method,
                STORE + path,
                JsonNodeFactory.instance.objectNode().put("value", value));
    }
}
