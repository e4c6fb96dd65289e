package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.yaml.Yaml;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds what the field {@code x-slipway} of a service says: fields of an app, in the long or the short form. */
record Extension(Service service, Draft draft, Target target, Notes notes) {
    /** Other parts of the translation read them. */
    private static final List<String> OWN =
            List.of("movable", "scratch", "shareWith", Mounts.CHOICES, "backup", "job", "id");

    void apply(Networking networking) {
        addList("shareWith", "SLIPWAY_SHARE");
        addList("scratch", "SLIPWAY_SCRATCH");
        BackupLabels.add(get("backup"), draft, notes);
        if (Quantities.flag(get("movable"))) {
            draft.label(DataUse.MOVABLE_LABEL, "true", get("movable"));
        }
        Yaml overlay = service.get(Service.EXTENSION);
        for (String field : OWN) {
            overlay = overlay.without(field);
        }
        if (!overlay.fields().isEmpty()) {
            notes.others(
                    overlay,
                    new Shape.Struct(service.isJob() ? "ReleaseJob" : "App")
                            .fields().values().stream()
                                    .filter(field -> field.use() != Field.Use.SHORT
                                            || !(service.isJob() || field.name().equals("release")))
                                    .map(Field::name)
                                    .collect(Collectors.joining(" ")));
            addFields(overlay.without("release"), networking);
        }
    }

    /** Returns the items of a field that may also be a single text. */
    static List<String> list(Yaml field) {
        return field.isScalar() ? List.of(field.text()) : field.texts();
    }

    private void addList(String field, String label) {
        List<String> items = list(get(field));
        if (!items.isEmpty()) {
            draft.label(label, String.join(",", items), get(field));
        }
    }

    private Yaml get(String field) {
        return service.get(Service.EXTENSION, field);
    }

    private void addFields(Yaml fields, Networking networking) {
        Yaml health = get("health");
        boolean checksPort = !service.isJob()
                && fields.has("health")
                && !(health.isMap() && (health.has("command") || health.has("port")));
        int checked = checksPort ? networking.indexOf(HostNames.mainPort(service, health), health) : 0;
        addTls();
        if (fields.has("port") && !checksPort && !fields.has("hosts")) {
            notes.add(get("port"), "'port' has no effect without 'hosts' or 'health'");
        }
        draft.overlay(withoutIdleAccess(fields).without("hosts").without("tls").without("port"));
        if (!service.isJob()) {
            draft.replace(target.longForm(
                    draft.json(), (field, why) -> notes.fail((fields.has(field) ? get(field) : fields).wrong(why))));
        }
        if (checksPort && draft.get("healthChecks").items().size() == 1) {
            draft.set(
                    "healthChecks",
                    Json.array(List.of(draft.get("healthChecks").items().get(0).with("portIndex", checked))),
                    health);
        }
    }

    /** A local cluster opens ports on loopback only, so the same file works there without edge. */
    private Yaml withoutIdleAccess(Yaml fields) {
        if (!target.isLocal()
                || draft.get("labels").fields().keySet().stream().anyMatch(name -> name.matches("HAPROXY_.*GROUP"))) {
            return fields;
        }
        Stream.of("login", "allow")
                .filter(fields::has)
                .forEach(field -> notes.add(get(field), "'" + field + "' has no effect at ports on loopback"));
        return fields.without("login").without("allow");
    }

    /** It holds for all hosts of the service, wherever they come from. */
    private void addTls() {
        List<String> routes = draft.get("labels").fields().keySet().stream()
                .filter(name -> name.matches("HAPROXY_[0-9]+_VHOST")
                        && draft.get("labels/" + name.replace("VHOST", "TLS_PASSTHROUGH"))
                                .isMissing())
                .toList();
        if (Quantities.flag(get("tls"))) {
            routes.forEach(name -> draft.label(name.replace("VHOST", "REDIRECT_TO_HTTPS"), "true", get("tls")));
            if (routes.isEmpty() && !target.isLocal() && !target.isAssumed()) {
                notes.fail(get("tls").wrong("'tls' needs a host; add 'hosts' or --host, or remove it"));
            } else if (routes.isEmpty()) {
                notes.add(get("tls"), "'tls' has no effect without 'hosts'");
            }
        }
    }
}
