package io.slipway.deploy.apply;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.kinds.Defaults;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replaces the repositories of a folder by what they need: for each team a controller, agents, and their rights. What
 * the folder declares for one of these objects comes first. Pure.
 */
final class Repositories {

    /** A release of some hours must not outlive its token. */
    private static final long TOKEN_SECONDS = 6 * 3600;

    private static final String TEMPLATES =
            "[{\"name\": \"images\", \"build_images\": true, \"cache\": 4096, \"maximum\": 2}]";

    private final Map<String, Declared> objects = new LinkedHashMap<>();

    private Repositories() {}

    /** Throws a usage error if one is wrong. */
    static Source expand(Source source) {
        Repositories all = new Repositories();
        source.objects().stream()
                .filter(one -> !one.is(ObjectType.REPOSITORY))
                .forEach(one -> all.objects.put(one.key(), one));
        byTeam(source).forEach(all::add);
        return new Source(source.head(), List.copyOf(all.objects.values()), source.variables());
    }

    /** With their defaults. */
    static Map<String, List<Declared>> byTeam(Source source) {
        Map<String, List<Declared>> all = new TreeMap<>();
        source.of(ObjectType.REPOSITORY).forEach(one -> {
            if (!one.id().matches("(/[a-z0-9][a-z0-9-]*){2}")) {
                throw one.wrong("expected a team and a name in lower case, such as /shop/store");
            }
            Json json = Defaults.added(one.json(), "DeclaredRepository");
            all.computeIfAbsent(one.id().split("/", 3)[1], any -> new ArrayList<>())
                    .add(new Declared(one.type(), one.id(), json, one.file(), one.at()));
        });
        return all;
    }

    private void add(String team, List<Declared> repositories) {
        Declared first = repositories.get(0);
        Set<String> previews = new HashSet<>();
        for (Declared one : repositories) {
            if (!previews.add(text(one, "previews"))) {
                throw one.wrong("its previews would have the paths of another repository's; set 'previews'");
            } else if (!text(one, "account").equals(text(first, "account"))) {
                throw one.wrong("the repositories of a team share one controller, and so need the same 'account'");
            }
            Json existing = Json.object().with("existing", true);
            Declared secret = new Declared(ObjectType.SECRET, secret(one), existing, one.file(), one.at());
            objects.putIfAbsent(secret.key(), secret);
        }
        String account = "ci:" + team + ":" + text(first, "account");
        String controller = "/" + team + "/jenkins";
        String agents = "/" + team + "/agents";
        String trust = team + "-jenkins";
        Json service =
                Json.object().with("account-token", team + "/jenkins-token").with("share-with", team + ":previews");
        put(first, ObjectType.SECRET, team + "/jenkins-token", Json.object().with("tokenOf", account));
        put(first, ObjectType.POLICY, agents, Json.object().with("rules", Json.texts(List.of("allow build-images"))));
        Json terms =
                Json.object().with("account", account).with("issuer", "cluster").with("lifetime", TOKEN_SECONDS);
        put(first, ObjectType.TRUST, trust, terms.with("claims", Json.object().with("sub", controller)));
        Json jobs = Json.array(repositories.stream().map(one -> job(team, one)).toList());
        Json ofController =
                Json.object().with("service", service.with("trust", trust)).with("repositories", jobs);
        put(first, ObjectType.PACKAGE, controller, installed("jenkins", ofController));
        Json ofAgents = Json.object()
                .with("service", service.with("pull-requests", true))
                .with("controller", Json.object().with("app", controller).with("token", team + "/jenkins/pool-token"))
                .with("templates", TEMPLATES);
        put(first, ObjectType.PACKAGE, agents, installed("jenkins-agents", ofAgents));
    }

    private static String text(Declared repository, String field) {
        return repository.json().get(field).text("");
    }

    private static String secret(Declared repository) {
        return text(repository, "secret").replaceFirst("^/", "");
    }

    private static Json job(String team, Declared one) {
        return Json.object()
                .with("name", one.id().split("/", 3)[2])
                .with("forge", text(one, "forge").toLowerCase(Locale.ROOT))
                .with("url", text(one, "url").replaceFirst("(\\.git)?/*$", ""))
                .with("secret", secret(one))
                .with("branch", text(one, "branch"))
                .with("forks", one.json().get("forks").flag(false))
                .with("previews", "/" + team + "/" + text(one, "previews") + "-");
    }

    private static Json installed(String name, Json options) {
        return Json.object().with("package", name).with("options", options);
    }

    private void put(Declared cause, ObjectType type, String id, Json json) {
        objects.merge(
                type.key(id),
                new Declared(type, id, json, cause.file(), cause.at()),
                (own, ours) -> new Declared(
                        type,
                        id,
                        type == ObjectType.SECRET ? own.json() : merged(json, own.json()),
                        own.file(),
                        own.at()));
    }

    /** Lists are joined, and a later rule of a policy goes before an earlier one. */
    private static Json merged(Json ours, Json own) {
        if (ours.isArray() && own.isArray()) {
            return Json.array(Stream.concat(ours.items().stream(), own.items().stream())
                    .distinct()
                    .toList());
        } else if (!ours.isObject() || !own.isObject()) {
            return own;
        }
        Map<String, Json> fields = new LinkedHashMap<>(ours.fields());
        own.fields().forEach((name, value) -> fields.merge(name, value, Repositories::merged));
        return Json.object(fields);
    }
}
