package io.slipway.access.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.users.AuthError;
import io.slipway.client.Secret;
import io.slipway.client.Secret.Content;
import io.slipway.client.Secret.Value;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.Precondition;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Target;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ChangeReview;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * {@code /secrets/v1/secret/default/<path>} as in DC/OS, with details, versions and rollbacks. A value can also be
 * sent as {@code application/octet-stream}.
 *
 * @see <a href="https://docs.d2iq.com/mesosphere/dcos/2.2/security/ent/secrets/secrets-api/">DC/OS: secrets API</a>
 */
record SecretsApi(Secrets secrets, SecretUserFinder users) {
    private static final String STORE = Secrets.PREFIX + "/secret/default";
    private static final String ONE = STORE + "/{path...}";
    private static final String BYTES = "application/octet-stream";
    private static final int NAMED_USERS = 10;

    private static final Target PATH = Target.parameter("path");
    private static final Parameter LIST =
            Parameter.flag("list", "Return the names below the path, which any role may.");
    private static final Parameter DETAILS = Parameter.flag("details", "Add versions and users to the names.");

    static final Routes<SecretsApi> ROUTES = Routes.of(
            Route.of("listSecrets", "GET", STORE, Need.SECRET, "Lists the names of all secrets.")
                    .about(unlessListed(Target.ROOT))
                    .query(LIST, DETAILS)
                    .returns(200, Content.class)
                    .by((api, request, path) -> list(api.secrets, api.users, "", request)),
            Route.of("getSecret", "GET", ONE, Need.SECRET, "Returns a secret.")
                    .about(unlessListed(PATH))
                    .query(LIST, DETAILS, Parameter.whole("version", "An earlier version."))
                    .returns(200, Content.class)
                    .by((api, request, path) -> flag(request, "list")
                            ? list(api.secrets, api.users, path.get("path"), request)
                            : done(read(api.secrets, path.get("path"), request))),
            Route.of("createSecret", "PUT", ONE, Need.SECRET, "Creates a secret.")
                    .about(PATH)
                    .reads(Value.class)
                    .returns(201)
                    .by((api, request, path) -> api.secrets
                            .create(
                                    newPath(request, path.get("path")),
                                    value(request),
                                    review(request),
                                    Precondition.of(request))
                            .thenApply(done -> HttpResponse.empty(201))),
            Route.of("changeSecret", "PATCH", ONE, Need.SECRET, "Gives a secret a new value.")
                    .about(PATH)
                    .query(Parameter.text("rollback", "Instead of a body: a version to restore, or 'previous'."))
                    .reads(Value.class)
                    .returns(204)
                    .by((api, request, path) ->
                            change(api.secrets, path.get("path"), request).thenApply(done -> HttpResponse.empty(204))),
            Route.of("deleteSecret", "DELETE", ONE, Need.SECRET, "Deletes a secret.")
                    .about(PATH)
                    .query(Parameter.flag("force", "Whether a secret in use is deleted. Otherwise it gets 409."))
                    .returns(204)
                    .by((api, request, path) -> remove(api.secrets, api.users, path.get("path"), request)
                            .thenApply(done -> HttpResponse.empty(204))));

    private static Target unlessListed(Target target) {
        return (request, path) -> flag(request, "list") ? List.of() : target.paths(request, path);
    }

    private static String newPath(HttpRequest request, String path) {
        if (request.path().endsWith("/")) {
            throw AuthError.invalid("'" + path + "/' is a folder; add the secret's name, as in " + path + "/password");
        }
        return path;
    }

    private static boolean flag(HttpRequest request, String name) {
        return request.query().first(name).filter("true"::equals).isPresent();
    }

    private static CompletionStage<HttpResponse> list(
            Secrets secrets, SecretUserFinder users, String folder, HttpRequest request) {
        List<String> names = secrets.below(folder).stream()
                .filter(name -> Sight.of(request).sees(folder + "/" + name))
                .toList();
        if (!flag(request, "details")) {
            return done(content(new Content(Optional.empty(), Optional.of(names), Optional.empty())));
        }
        List<String> paths = folder.isEmpty() ? secrets.below("") : secrets.within(folder);
        return details(
                        secrets,
                        users,
                        paths.stream().filter(Sight.of(request)::sees).toList(),
                        request)
                .thenApply(all -> content(new Content(Optional.empty(), Optional.of(names), Optional.of(all))));
    }

    private static CompletableFuture<List<Secret>> details(
            Secrets secrets, SecretUserFinder users, List<String> paths, HttpRequest request) {
        NavigableMap<String, Instant> changed = new TreeMap<>();
        paths.forEach(path ->
                changed.put(path, secrets.history(path).current().created().orElse(Instant.EPOCH)));
        return users.find(changed)
                .thenApply(found -> paths.stream()
                        .map(path -> new Secret(
                                path,
                                secrets.tag(path).orElse(""),
                                secrets.history(path)
                                        .with("")
                                        .map(SecretHistory.Kept::version)
                                        .map(one -> new Secret.Version(
                                                one.number(),
                                                one.created()
                                                        .map(Instant::toString)
                                                        .orElse(""),
                                                one.restores().orElse(0)))
                                        .toList(),
                                found.getOrDefault(path, List.of()).stream()
                                        .map(user -> seen(user, Sight.of(request)))
                                        .toList()))
                        .toList());
    }

    /** Returns the user without its id if the caller must not see it. */
    private static Secret.User seen(Secret.User user, Sight sight) {
        return (user.kind().equals("job") ? sight.seesJob(user.id()) : sight.sees(user.id()))
                ? user
                : new Secret.User(user.kind(), "", user.required(), 0, 0);
    }

    private static CompletableFuture<Boolean> change(Secrets secrets, String path, HttpRequest request) {
        return request.query()
                .first("rollback")
                .map(to -> secrets.rollBack(
                        path,
                        to.equals("previous") ? OptionalInt.empty() : OptionalInt.of(version(to)),
                        review(request),
                        Precondition.of(request)))
                .orElseGet(() -> secrets.change(path, value(request), review(request), Precondition.of(request)));
    }

    private static int version(String text) {
        if (!text.matches("[1-9][0-9]{0,8}")) {
            throw AuthError.invalid("the version is '" + text + "'; expected a number from 1");
        }
        return Integer.parseInt(text);
    }

    private static CompletableFuture<?> remove(
            Secrets secrets, SecretUserFinder users, String path, HttpRequest request) {
        if (flag(request, "force") || secrets.find(path).isEmpty()) {
            return secrets.remove(path, Precondition.of(request));
        }
        return details(secrets, users, List.of(path), request).thenCompose(found -> {
            List<String> names = found.get(0).users().stream()
                    .filter(Secret.User::required)
                    .map(user -> user.id().isEmpty() ? "a hidden " + user.kind() : user.kind() + " " + user.id())
                    .toList();
            if (!names.isEmpty()) {
                throw new AuthError(
                        409,
                        AuthError.Code.ERR_SECRET_IN_USE,
                        "the secret '" + path + "' is needed by "
                                + names.stream().limit(NAMED_USERS).collect(Collectors.joining(", "))
                                + (names.size() > NAMED_USERS ? " and " + (names.size() - NAMED_USERS) + " more" : "")
                                + "; remove it there first, or delete it anyway with --force (?force=true)");
            }
            return secrets.remove(path, Precondition.of(request));
        });
    }

    private static HttpResponse read(Secrets secrets, String path, HttpRequest request) {
        String tag = secrets.tag(path).orElse(""); // before the value, so that it is never the newer one
        String value = request.query()
                .first("version")
                .map(number -> secrets.valueOf(path, version(number)))
                .or(() -> secrets.find(path))
                .orElseThrow(() -> SecretsCore.unknown(path));
        return Precondition.tagged(content(new Content(Optional.of(value), Optional.empty(), Optional.empty())), tag);
    }

    private static ChangeReview review(HttpRequest request) {
        return request.attached(ChangeReview.class).orElse(ChangeReview.NONE);
    }

    /** Errors must not contain parts of the body, which is secret. */
    private static String value(HttpRequest request) {
        if (request.headers().first("Content-Type").orElse("").startsWith(BYTES)) {
            return text(request.body());
        }
        JsonNode body;
        try {
            body = ParsedBody.take(request, JsonNode.class, Json::parse);
        } catch (JsonException e) {
            throw AuthError.invalid("the body is not JSON; expected {\"value\":\"...\"}");
        }
        if (body == null || !body.path("value").isTextual()) {
            throw AuthError.invalid("the body has no text 'value'; expected {\"value\":\"...\"}");
        }
        return JsonCodec.PLAIN.read(body, Value.class).value();
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw AuthError.invalid("the value is no text in UTF-8; encode it, for instance with base64");
        }
    }

    private static HttpResponse.Full json(int status, JsonNode body) {
        return new HttpResponse.Full(
                status,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                body.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }

    private static HttpResponse.Full content(Content content) {
        return json(200, JsonCodec.PLAIN.tree(content));
    }
}
