package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * An app, pod or job in a document.
 *
 * @param id absolute, except for a job
 * @param task the object with its secrets
 */
public record Member(Kind kind, String id, FieldPath path, FieldPath task) {
    private Member(Kind kind, String id, FieldPath path) {
        this(kind, id, path, kind == Kind.JOB ? path.below("run") : path);
    }

    /** The document itself, or all that are in its groups. */
    static List<Member> of(Json document, Kind kind) {
        String id = document.get("id").text("");
        List<Member> all = new ArrayList<>();
        new Member(kind, kind == Kind.JOB ? jobId(id) : resolved("/", id), FieldPath.ROOT).collect(document, all);
        return all;
    }

    private void collect(Json json, List<Member> all) {
        if (kind != Kind.GROUP) {
            all.add(this);
            return;
        }
        for (Kind inner : List.of(Kind.APP, Kind.POD, Kind.GROUP)) {
            int index = 0;
            for (Json one : json.get(inner.noun() + "s").items()) {
                FieldPath at = path.below(inner.noun() + "s", index++);
                if (one.isObject()) {
                    new Member(inner, resolved(id, one.get("id").text("")), at).collect(one, all);
                }
            }
        }
    }

    /** The id that the API has for a job: {@code /bank/backup} is {@code bank.backup}. */
    public static String jobId(String written) {
        return written.replaceFirst("^/", "").replace('/', '.');
    }

    /** Resolves an id like Marathon: relative ids and {@code ..} are relative to the group. */
    public static String resolved(String base, String id) {
        List<String> parts = new ArrayList<>();
        for (String part : (id.startsWith("/") ? id : base + "/" + id).split("/", -1)) {
            if (part.equals("..")) {
                if (!parts.isEmpty()) {
                    parts.remove(parts.size() - 1);
                }
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return "/" + String.join("/", parts);
    }
}
