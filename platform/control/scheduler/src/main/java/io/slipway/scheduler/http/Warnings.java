package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.Strictness;
import io.slipway.marathonapi.UnknownField;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.app.ServiceNameOwners;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The probable mistakes in a request. Those that do not refuse it are sent in {@code X-Slipway-Warning}. */
final class Warnings {
    private static final int LIMIT = 20;

    private final AppRequests requests;
    private final List<Warning> ofRequest;

    private Warnings(AppRequests requests, List<Warning> ofRequest) {
        this.requests = requests;
        this.ofRequest = ofRequest;
    }

    /**
     * The warnings for a request that changes apps.
     *
     * @param root the tree before the change: a service name belongs to the app that had it first
     * @throws io.slipway.marathonapi.ValidationFailure for unsupported fields
     */
    static Warnings of(AppRequests requests, List<AppUpdate> apps, Group root) {
        return of(requests, apps, root, AppRequests.Kind.WHOLE);
    }

    /** The same for a request that may have only some fields. */
    static Warnings of(AppRequests requests, List<AppUpdate> apps, Group root, AppRequests.Kind kind) {
        Unsupported.check(apps);
        List<Warning> withoutEffect = new ArrayList<>(Unsupported.withoutEffect(apps));
        apps.forEach(app -> AutoscaledInstances.warning(app, root, kind == AppRequests.Kind.PARTIAL)
                .ifPresent(text -> withoutEffect.add(harmless(text))));
        return warnings(requests, withoutEffect, ServiceNameOwners.warnings(root, apps));
    }

    /**
     * The warnings for a request that changes a group.
     *
     * @param root the tree before the change
     * @throws io.slipway.marathonapi.ValidationFailure for unsupported fields
     */
    static Warnings of(AppRequests requests, GroupUpdate group, Group root) {
        Unsupported.check(group);
        List<Warning> withoutEffect = new ArrayList<>(Unsupported.withoutEffect(group));
        startValues(group, root, withoutEffect);
        return warnings(requests, withoutEffect, ServiceNameOwners.warnings(root, group));
    }

    private static void startValues(GroupUpdate group, Group root, List<Warning> warnings) {
        if (group.apps() != null) {
            group.apps()
                    .forEach(app -> AutoscaledInstances.warning(app, root, false)
                            .ifPresent(text -> warnings.add(harmless(text))));
        }
        if (group.groups() != null) {
            group.groups().forEach(child -> startValues(child, root, warnings));
        }
    }

    private static Warning harmless(String text) {
        return new Warning(WarningCode.OTHER, text, "", "");
    }

    private static Warnings warnings(AppRequests requests, List<Warning> withoutEffect, List<Warning> names) {
        List<Warning> warnings = new ArrayList<>(requests.remarks());
        requests.unknown().forEach(field -> warnings.add(unknown(field, field.inWords())));
        warnings.addAll(withoutEffect);
        warnings.addAll(names);
        return new Warnings(requests, warnings);
    }

    private static Warning unknown(UnknownField field, String text) {
        return new Warning(WarningCode.UNKNOWN_FIELD, text, "", field.path(), field.path());
    }

    /** The warnings for a request that changes one pod. */
    static Warnings of(JsonNode body, PodSpecs.Parsed parsed, Group root) {
        AppRequests requests = new AppRequests();
        requests.note(parsed, body, "");
        return warnings(requests, List.of(), List.of()).and(List.of(parsed.pod()), root);
    }

    /** With those for pods. */
    Warnings and(List<PodDefinition> pods, Group root) {
        List<Warning> all = new ArrayList<>(ofRequest);
        for (PodDefinition pod : pods) {
            AutoscaledInstances.warning(pod, root).ifPresent(text -> all.add(harmless(text)));
            all.addAll(ServiceNameOwners.warnings(root, pod));
            all.addAll(Warning.all(WarningCode.OTHER, UnsupportedPods.withoutEffect(pod)));
        }
        return new Warnings(requests, all);
    }

    /** The checks of a request at one of Marathon's routes, which refuse nothing unless it asks for that. */
    Checks checks(Call call) {
        return checks(call.refuses(Strictness.NOTHING), Set.of());
    }

    /** @param leaving the apps that the caller removes afterwards */
    Checks checks(Strictness level, Set<PathId> leaving) {
        List<Warning> errors = Stream.concat(
                        requests.unknown().stream().map(field -> unknown(field, field.asError())),
                        ofRequest.stream().filter(warning -> warning.code() != WarningCode.UNKNOWN_FIELD))
                .toList();
        return new Checks(level, errors, requests.places(), requests.expected(), leaving);
    }

    /** Adds these warnings and those of the deployment to the response. */
    HttpResponse.Full on(HttpResponse.Full response, SchedulerApi.Deployment deployment) {
        return response.withWarnings(Warning.messages(with(deployment)));
    }

    /** The warnings that {@link #on} adds. */
    List<Warning> with(SchedulerApi.Deployment deployment) {
        return Stream.concat(ofRequest.stream(), deployment.warnings().stream())
                .limit(LIMIT)
                .toList();
    }
}
