package io.slipway.cli.app;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.SlipwayClient;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An app or a pod: a workload with instances, which deployments change. */
interface Deployed extends Workload {
    /** As the API has it. */
    Json json();

    /** As it can be deployed again. */
    Json definition();

    /** With the counts and deployments that an app has; empty for a pod that has been removed meanwhile. */
    Optional<App> asApp();

    int instances();

    /** The numbers of instances in its versions, the newest first. They are read as they are needed. */
    Stream<Integer> earlierInstances();

    /** The failures that are known, the last one first. */
    List<TaskFailure> failures();

    /** Its tasks, and what keeps it from running. */
    List<String> report(Instant now, int width);

    Change scale(int instances, boolean force);

    /** Replaces these fields of the definition. */
    Change update(Json fields, boolean force);

    Change remove(boolean force, boolean wipe);

    /**
     * Also takes the number of an instance. A few digits cannot be the beginning of its id, which has at least four.
     */
    @Override
    default String taskIdStart(String typed) {
        if (!typed.matches("\\d{1,3}")) {
            return Workload.super.taskIdStart(typed);
        }
        return asApp().stream()
                .flatMap(app -> app.tasks().stream())
                .filter(task -> task.instanceIndex() == Integer.parseInt(typed))
                .map(task -> task.id().replaceFirst("(\\.(?:instance|marathon)-[^.]+\\.).*", "$1"))
                .findFirst()
                .orElse(typed);
    }

    static Optional<Deployed> find(SlipwayClient client, String typed) {
        return client.apps()
                .find(typed)
                .<Deployed>map(app -> new AppWorkload(client, app))
                .or(() -> client.pods().find(typed).map(pod -> new PodWorkload(client, pod)));
    }

    /** As {@link Workload#get}. */
    static Deployed get(SlipwayClient client, String noun, String typed) {
        return noun.equals("pod")
                ? new PodWorkload(client, Apps.pod(client, typed))
                : find(client, typed).orElseThrow(() -> Apps.unknown(client, typed));
    }
}
