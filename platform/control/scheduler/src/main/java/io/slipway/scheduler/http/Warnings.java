package io.slipway.scheduler.http;

import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.UnknownField;
import io.slipway.scheduler.app.ServiceNameOwners;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Warnings about accepted requests that are probably mistakes, one sentence each in {@code X-Slipway-Warning}. */
final class Warnings {
    private static final int LIMIT = 20;

    private final List<String> ofRequest;

    private Warnings(List<String> ofRequest) {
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
        List<String> warnings = new ArrayList<>(requests.remarks());
        for (UnknownField unknown : requests.unknown()) {
            warnings.add(unknown.inWords());
        }
        warnings.addAll(withoutEffect);
        warnings.addAll(names);
        return new Warnings(List.copyOf(warnings));
    }

    /** With those for pods. */
    Warnings and(List<PodDefinition> pods, Group root) {
        List<String> all = new ArrayList<>(ofRequest);
        pods.forEach(pod -> all.addAll(of(pod, root)));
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
        List<String> warnings = new ArrayList<>(ofRequest);
        warnings.addAll(deployment.remarks());
        return response.withWarnings(warnings.subList(0, Math.min(LIMIT, warnings.size())));
    }
}
