package io.slipway.cli.app;

import io.slipway.cli.terminal.State;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.QueueEntry;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a pod in words. */
public final class PodReport {
    private PodReport() {}

    /** Its state in a table. */
    public static State state(Pod pod, @Nullable QueueEntry waiting) {
        if (waiting != null && waiting.count() > 0) {
            return State.pending("waiting: " + WaitReasons.of(waiting).get(0));
        }
        if (pod.instances() == 0) {
            return State.pending("stopped");
        }
        return pod.running() >= pod.wanted() ? State.of(true, "running") : State.pending("not ready");
    }

    /** What keeps it from running, the most telling first; nothing if all instances run. */
    public static List<String> obstacles(SlipwayClient client, Pod pod) {
        List<String> lines = new ArrayList<>(pod.behind());
        if (pod.running() >= pod.wanted()) {
            return lines;
        }
        for (PodInstance instance : pod.instanceList()) {
            for (Json container : instance.containers()) {
                String message = container.get("message").text("");
                if (!message.isEmpty() && !instance.status().equals("STABLE")) {
                    lines.add(container.get("name").text("") + ": " + message);
                }
            }
        }
        pod.lastFailure()
                .ifPresent(failure -> lines.add((failure.preempted() ? "" : "the last failure: ") + failure.message()));
        client.queue()
                .find(pod.id())
                .filter(entry -> entry.count() > 0)
                .ifPresent(entry -> WaitReasons.of(entry).forEach(reason -> lines.add("waiting: " + reason)));
        return lines.stream().distinct().map(EscapedText::line).toList();
    }
}
