package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.Deployment;
import io.slipway.client.Pod;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Waits until a change is in effect. The end of its deployment does not show that: it may have been cancelled. */
public final class Rollout {
    private final Caller caller;
    private final SlipwayClient client;

    /** @param client of the cluster with the deployment */
    public Rollout(Caller caller, SlipwayClient client) {
        this.caller = caller;
        this.client = client;
    }

    /**
     * Returns when the deployment has finished, and the apps run as the change has defined them and are ready.
     *
     * @param apps the apps and pods that it changes
     * @throws DeployException with the reasons if it times out, is undone, or ends before the apps are ready
     */
    public void await(Change change, List<String> apps, Duration limit) {
        await(change, apps, List.of(), limit);
    }

    /**
     * As {@link #await}, but a scaling or a restart of apps that a release runs in two versions is in effect before
     * that release ends.
     */
    public void awaitEffect(Change change, List<String> apps, Duration limit) {
        Optional<String> release = client.releases().list().stream()
                .filter(one -> one.deployments().contains(change.deploymentId()) && divides(one, apps))
                .map(Release::id)
                .findFirst();
        if (release.isEmpty()) {
            await(change, apps, limit);
            return;
        }
        new Poller(caller)
                .until(
                        "both versions of " + String.join(", ", apps),
                        limit,
                        () -> {
                            Release now = client.releases().get(release.get());
                            boolean done = divides(now, apps)
                                    ? apps.stream()
                                            .allMatch(id -> now.isSettled(id).orElse(true))
                                    : now.hasEnded() && unready(apps).isEmpty();
                            return new Poller.Status(
                                    done,
                                    "release " + now.id() + " runs two versions; " + String.join("; ", states(apps)));
                        },
                        () -> String.join(
                                        "\n",
                                        obstacles(
                                                new Obstacles(
                                                        client, caller.clock().now()),
                                                apps)) + "\n'slipway release show " + release.get()
                                + "' shows both versions.");
    }

    private static boolean divides(Release release, List<String> apps) {
        return apps.stream().anyMatch(id -> release.isSettled(id).isPresent());
    }

    private List<String> states(List<String> apps) {
        return apps.stream()
                .flatMap(id -> client
                        .apps()
                        .find(id)
                        .map(app -> Obstacles.summary(app) + obstacle(app))
                        .or(() -> client.pods().find(id).map(this::summary))
                        .map(summary -> id + " " + summary)
                        .stream())
                .toList();
    }

    /** Returns when the deployment has finished, and these apps and pods are gone. */
    public void awaitRemoval(Change change, List<String> apps, Duration limit) {
        awaitEnd(change, apps, List.of(), limit);
        for (String id : apps) {
            if (Apps.findAppOrPod(client, id).isPresent()) {
                throw new DeployException(id + " still exists: its removal was cancelled, or it was created again.");
            }
        }
    }

    private void awaitEnd(Change change, List<String> apps, List<String> used, Duration limit) {
        String id = change.deploymentId();
        List<String> shown = Stream.concat(apps.stream(), used.stream()).toList();
        new Poller(caller)
                .until(
                        id.isEmpty() ? String.join(", ", apps) : "deployment " + id,
                        limit,
                        () -> poll(id, apps, used),
                        () -> String.join(
                                        "\n",
                                        obstacles(
                                                new Obstacles(
                                                        client, caller.clock().now()),
                                                shown))
                                + (id.isEmpty()
                                        ? ""
                                        : "\nIt is still running; cancel it with 'slipway deployment cancel " + id
                                                + "'."));
    }

    /** @param used other apps without which these cannot start; the progress says what is wrong with them */
    void await(Change change, List<String> apps, List<String> used, Duration limit) {
        awaitEnd(change, apps, used, limit);
        apps.forEach(id -> new Outcome(client, change).require(id));
        apps.forEach(id -> awaitPlan(id, limit));
        Obstacles report = new Obstacles(client, caller.clock().now());
        for (String id : apps) {
            Optional<App> app = client.apps().find(id);
            if (app.filter(one -> isOnEveryNode(one.json()) && one.running() > 0)
                    .isPresent()) {
                warnOfNodes(id, app.get().behind());
            } else if (app.filter(Rollout::lacksPublicAgents).isPresent()) {
                throw new DeployException(id + " runs nowhere, because the cluster has no public agent; add one, or"
                        + " set its option service.public=false");
            } else if (app.isPresent() && !app.get().ready()) {
                throw new DeployException("the deployment of " + id + " ended before the app was ready: "
                        + Obstacles.summary(app.get()) + "\n" + String.join("\n", report.ofApp(id)));
            }
            Optional<Pod> pod =
                    app.isPresent() ? Optional.empty() : client.pods().find(id);
            if (pod.filter(one -> isOnEveryNode(one.json()) && one.running() > 0)
                    .isPresent()) {
                warnOfNodes(id, pod.get().behind());
            } else if (app.isEmpty() && pod.isEmpty()) {
                throw Outcome.gone(id);
            } else if (pod.isPresent() && pod.get().running() < pod.get().wanted()) {
                throw new DeployException(
                        "the deployment of " + id + " ended before the pod was ready: " + summary(pod.get()));
            }
        }
    }

    private static boolean isOnEveryNode(Json status) {
        return status.get("coverage").isObject();
    }

    /** A package that would run on each of them. */
    private static boolean lacksPublicAgents(App app) {
        return isOnEveryNode(app.json())
                && app.instances() > 0
                && app.wanted() == 0
                && app.labels().containsKey("SLIPWAY_HANDS_OVER")
                && app.json().get("acceptedResourceRoles").texts().equals(List.of("slave_public"));
    }

    private void warnOfNodes(String id, List<String> behind) {
        new Obstacles(client, caller.clock().now()).passedOver(id, behind).forEach(line -> caller.warn(line));
    }

    /** Waits for the steps after the last restart: until then no other plan can restart nodes. */
    private void awaitPlan(String id, Duration limit) {
        new Poller(caller)
                .until(
                        "the last steps of the plan 'update'",
                        limit,
                        () -> client.apps()
                                        .find(id)
                                        .filter(app -> UpdatePlan.isRunning(client, app))
                                        .isPresent()
                                ? Poller.Status.pending(id + " is updated; its plan 'update' completes the last steps")
                                : Poller.Status.done(""),
                        () -> "All instances of " + id + " are updated. To see what the plan waits for:"
                                + " 'slipway service " + id + " plan show update'.");
    }

    private Poller.Status poll(String deploymentId, List<String> apps, List<String> used) {
        Optional<Deployment> deployment = client.deployments().find(deploymentId);
        if (deployment.isEmpty()) {
            // A change that needs no deployment says nothing about what runs.
            List<String> open = deploymentId.isEmpty() ? unready(apps) : List.of();
            return new Poller.Status(open.isEmpty(), String.join("; ", open));
        }
        List<String> parts = new ArrayList<>();
        parts.add("step " + deployment.get().currentStep() + " of "
                + deployment.get().totalSteps());
        unready(used).forEach(state -> parts.add("needs " + state));
        parts.addAll(states(apps));
        deployment.get().json().get("currentActions").items().stream()
                .flatMap(action -> action.get("readinessCheckResults").items().stream())
                .filter(result -> !result.get("ready").flag(true))
                .flatMap(result -> reasonIn(result.at("lastResponse", "body").text("")).stream())
                .findFirst()
                .ifPresent(reason -> parts.add("not ready: " + reason));
        return Poller.Status.pending(String.join("; ", parts));
    }

    private List<String> unready(List<String> ids) {
        return ids.stream()
                .flatMap(id -> Apps.findAppOrPod(client, id).stream())
                .filter(app -> !app.ready() && !(isOnEveryNode(app.json()) && app.running() > 0))
                .map(app -> app.id() + " " + Obstacles.summary(app) + obstacle(app))
                .toList();
    }

    /** The field {@code reason} in the response to a readiness check. */
    private static Optional<String> reasonIn(String body) {
        try {
            return Json.parse(body).get("reason").text().map(EscapedText::line);
        } catch (JsonException e) {
            return Optional.empty();
        }
    }

    private String summary(Pod pod) {
        return pod.running() + " of " + pod.wanted() + " running"
                + Obstacles.ofPod(client, pod).stream()
                        .findFirst()
                        .map(text -> " (" + text + ")")
                        .orElse("");
    }

    /** What its update plan or its next task is doing, or why the last task of this version failed or none started. */
    private String obstacle(App app) {
        return UpdatePlan.obstacles(client, app).stream()
                .findFirst()
                .or(() -> app.tasks().stream()
                        .filter(task -> !task.running() && !task.message().isEmpty())
                        .findFirst()
                        .map(Task::message))
                .or(() -> app.lastFailure()
                        .filter(failure -> !app.ready()
                                && !failure.preempted()
                                && failure.version().equals(app.version()))
                        .map(failure -> "the last task failed: " + failure.message()))
                .or(() -> waiting(app))
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private Optional<String> waiting(App app) {

        return client.queue()
                .find(app.id())
                .filter(entry -> entry.count() > 0)
                .map(entry -> Format.count(entry.count(), "instance")
                        + (entry.count() == 1 ? " is waiting: " : " are waiting: ")
                        + WaitReasons.of(entry).get(0));
    }

    private List<String> obstacles(Obstacles report, List<String> apps) {
        List<String> lines = new ArrayList<>();
        for (String id : apps) {
            List<String> found = client.pods()
                    .find(id)
                    .map(pod -> Obstacles.ofPod(client, pod))
                    .orElseGet(() -> report.ofApp(id));
            if (!found.isEmpty()) {
                lines.add(id + ":");
                found.forEach(line -> lines.add("  " + line));
            }
        }
        return lines;
    }
}
