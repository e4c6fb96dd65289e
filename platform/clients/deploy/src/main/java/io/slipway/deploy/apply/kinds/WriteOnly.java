package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fields that the cluster takes but never returns, such as the URL of a receiver. What was sent is noted with the
 * object: a text itself, or the path and the version of a secret.
 *
 * @param secrets the fields that name secrets
 * @param texts the others
 */
record WriteOnly(Cluster cluster, List<String> secrets, List<String> texts) {
    private static final String VERSION = "Version";

    /** Adds what was last sent. */
    Json present(String key, Json object) {
        Json result = object;
        for (String field : fields().toList()) {
            result =
                    result.with(field, ObjectKind.unlessEmpty(cluster.notes(key).getOrDefault(field, "")));
        }
        return result;
    }

    /** Adds what would be sent. */
    Json wanted(Declared object, Json form) {
        Json result = form;
        for (String field : secrets) {
            String path = object.json().get(field).text("");
            cluster.requireSecret(object, path);
            String version = cluster.changing.contains(path.replaceFirst("^/", "")) ? "new" : cluster.version(path);
            result = result.with(field + VERSION, version.isEmpty() ? Json.MISSING : Json.of(version));
        }
        for (String field : Stream.concat(secrets.stream(), texts.stream()).toList()) {
            result = result.with(field, ObjectKind.only(object.json(), field).get(field));
        }
        return result;
    }

    /** The secrets that an object names. */
    List<String> mentions(Declared object) {
        return secrets.stream()
                .flatMap(field -> object.json().get(field).text().stream())
                .toList();
    }

    /** The value to send for a field; missing if that stays. */
    Json sent(Step step, String field) {
        if (!step.changes(field) && !step.changes(field + VERSION)) {
            return Json.MISSING;
        }
        String given = step.after().get(field).text("");
        return Json.of(secrets.contains(field) ? cluster.value(given) : given);
    }

    void remember(Step step) {
        fields().forEach(field ->
                cluster.note(step.object().key(), field, step.after().get(field).text("")));
    }

    /** Without the versions, which files do not have. */
    Json exported(Json object) {
        Json result = object;
        for (String field : secrets) {
            result = result.with(field + VERSION, Json.MISSING);
        }
        return result;
    }

    private Stream<String> fields() {
        return Stream.concat(secrets.stream().flatMap(field -> Stream.of(field, field + VERSION)), texts.stream());
    }
}
