package io.slipway.deploy.apply;

import io.slipway.client.App;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.deploy.apply.kinds.Defaults;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The field {@code preview} of a folder. Pure.
 *
 * @param json with all defaults
 */
record PreviewTerms(Json json) {
    private static final double ROUNDING = 1e-6;

    /** Throws a usage error if the folder has no such field. */
    static PreviewTerms of(Source source) {
        if (!source.head().get("preview").isObject()) {
            throw DeployException.invalid("--preview needs limits in the field 'folder',"
                    + " such as 'preview: {expires: 3d, cpus: 1, mem: 1Gi}'.");
        }
        return new PreviewTerms(Defaults.added(source.head().get("preview"), "FolderPreview"));
    }

    /** How long it stays unless it is applied again. */
    Duration duration() {
        return Duration.ofSeconds(json.get("expires").number(0));
    }

    /** As the API takes them. */
    Folders.Terms sent() {
        return new Folders.Terms(
                duration().toSeconds(),
                json.get("cpus").decimal(0),
                json.get("mem").decimal(0),
                (int) json.get("max").number(0));
    }

    /** The folder with the preview's login before the hosts and ports of its apps and pods. */
    Source protect(Source source) {
        return new Source(
                source.head(),
                source.objects().stream()
                        .map(one ->
                                one.is(ObjectType.APP, ObjectType.POD) && lacksLogin(one.json()) ? withLogin(one) : one)
                        .toList(),
                source.variables());
    }

    /** A port without a host may not speak HTTP, so {@code allow} is enough for it. */
    private boolean lacksLogin(Json workload) {
        Predicate<String> has = ending -> workload.get("labels").fields().keySet().stream()
                .anyMatch(name -> name.matches("HAPROXY_([0-9]+_)?" + ending));
        return json.get("login").isObject()
                && has.test("GROUP")
                && !has.test("LOGIN")
                && (has.test("VHOST") || !has.test("BACKEND_NETWORK_ALLOWED_ACL"));
    }

    private Declared withLogin(Declared one) {
        TranslatedDefinition translated = TranslatedDefinition.of(
                one.json().with("login", json.get("login")), one.is(ObjectType.POD) ? Kind.POD : Kind.APP);
        for (Fault fault : translated.faults()) {
            if (fault.preventsTranslation()) {
                throw one.wrong("the login of the preview " + fault.text());
            }
        }
        Json changed = one.json()
                .with("labels", translated.json().get("labels"))
                .with("secrets", translated.json().get("secrets"));
        return new Declared(one.type(), one.id(), changed, one.file(), one.at());
    }

    /** Why these apps and pods cannot be in the preview. */
    List<String> objections(List<Json> workloads) {
        List<String> found = new ArrayList<>();
        for (String resource : List.of("cpus", "mem")) {
            double booked =
                    workloads.stream().mapToDouble(one -> booked(one, resource)).sum();
            double limit = json.get(resource).decimal(0);
            if (booked > limit + ROUNDING) {
                found.add("the preview would book " + Format.amount(resource, booked) + " of " + resource
                        + ", but its limit is " + Format.amount(resource, limit)
                        + "; make it smaller, or raise 'preview' in the folder");
            }
        }
        for (Json one : workloads) {
            Json labels = one.get("labels");
            if (lacksLogin(one)) {
                found.add(one.get("id").text("") + " would be at edge without the login of the preview;"
                        + " give a service of Compose 'x-slipway: {login: {fromSecret: PATH}}',"
                        + " or a Compose template the option service.login");
            }
            if (!labels.get("DCOS_PACKAGE_FRAMEWORK_NAME").isMissing()
                    && labels.get("SLIPWAY_SERVICE_PLANS").isMissing()) {
                found.add(one.get("id").text("")
                        + " is a framework, whose tasks would outlive a preview; use a shared one");
            }
        }
        return found;
    }

    /** An autoscaled one counts with its maximum. */
    private static double booked(Json workload, String resource) {
        boolean pod = new App(workload).isPod();
        double each = pod
                ? workload.get("containers").items().stream()
                        .mapToDouble(one -> one.at("resources", resource).decimal(0))
                        .sum()
                : Defaults.added(workload, "App").get(resource).decimal(0);
        long instances =
                (pod ? workload.get("scaling") : workload).get("instances").number(1);
        return each
                * (double) Math.max(instances, workload.at("autoscale", "max").number(0));
    }
}
