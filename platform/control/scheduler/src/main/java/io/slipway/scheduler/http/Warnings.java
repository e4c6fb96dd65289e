package io.slipway.scheduler.http;

import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.UnknownField;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.app.ServiceNameOwners;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Warnings about accepted requests that are probably mistakes, one sentence each in {@code X-Slipway-Warning}. */
final class Warnings {
    private static final int LIMIT = 20;

    private final List<Warning> ofRequest;

    private Warnings(List<Warning> ofRequest) {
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
        List<String> withoutEffect = new ArrayList<>(Unsupported.withoutEffect(apps));
        apps.forEach(app -> AutoscaledInstances.warning(app, root, kind == AppRequests.Kind.PARTIAL)
                .ifPresent(withoutEffect::add));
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
        List<String> withoutEffect = new ArrayList<>(Unsupported.withoutEffect(group));
        startValues(group, root, withoutEffect);
        return warnings(requests, withoutEffect, ServiceNameOwners.warnings(root, group));
    }

    private static void startValues(GroupUpdate group, Group root, List<String> warnings) {
        if (group.apps() != null) {
            group.apps()
                    .forEach(
                            app -> AutoscaledInstances.warning(app, root, false).ifPresent(warnings::add));
        }
        if (group.groups() != null) {
            group.groups().forEach(child -> startValues(child, root, warnings));
        }
    }

    private static Warnings warnings(AppRequests requests, List<String> withoutEffect, List<String> names) {
        List<Warning> warnings = new ArrayList<>(Warning.all(WarningCode.OTHER, requests.remarks()));
        for (UnknownField unknown : requests.unknown()) {
            warnings.add(new Warning(WarningCode.UNKNOWN_FIELD, unknown.inWords(), "", unknown.path()));
        }
        warnings.addAll(Warning.all(WarningCode.OTHER, withoutEffect));
        warnings.addAll(Warning.all(WarningCode.OTHER, names));
        return new Warnings(List.copyOf(warnings));
    }

    /** With those for pods. */
    Warnings and(List<PodDefinition> pods, Group root) {
        List<Warning> all = new ArrayList<>(ofRequest);
        pods.forEach(pod -> all.addAll(Warning.all(WarningCode.OTHER, of(pod, root))));
        return new Warnings(all);
    }

    /** @param root the tree before the change */
    static List<String> of(PodDefinition pod, Group root) {
        return Stream.of(
                        AutoscaledInstances.warning(pod, root).stream().toList(),
                        ServiceNameOwners.warnings(root, pod),
                        UnsupportedPods.withoutEffect(pod))
                .flatMap(List::stream)
                .toList();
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
