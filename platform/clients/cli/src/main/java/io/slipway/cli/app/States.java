package io.slipway.cli.app;

import io.slipway.cli.terminal.State;
import io.slipway.client.App;
import io.slipway.client.Overview;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.SlipwayClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of an app or a pod. The cluster chooses the word, so that it is the same as in the web UI. */
public final class States {
    private States() {}

    /** The word, with its cause or the progress of a release. */
    static State of(Overview.Service service) {
        String detail = service.reason().isEmpty() ? service.progress() : service.reason();
        State.Level level = switch (service.status()) {
            case "running", "ended" -> State.Level.GOOD;
            case "failing", "unavailable" -> State.Level.BAD;
            default -> State.Level.PENDING;
        };
        return new State(service.status() + (detail.isEmpty() ? "" : ": " + detail), level);
    }

    /** @param named null for another team's, and if the cluster is too old to name states */
    public static State of(Overview.@Nullable Service named, Pod pod, @Nullable QueueEntry waiting) {
        return named != null ? of(named) : guessed(waiting, false, pod.instances(), pod.running() >= pod.wanted());
    }

    static State of(Overview.@Nullable Service named, App app, @Nullable QueueEntry waiting) {
        return named != null ? of(named) : guessed(waiting, !app.deployments().isEmpty(), app.instances(), app.ready());
    }

    private static State guessed(@Nullable QueueEntry waiting, boolean deploying, int instances, boolean ready) {
        if (waiting != null && waiting.count() > 0) {
            return State.pending("waiting: " + WaitReasons.of(waiting).get(0));
        }
        if (deploying) {
            return State.pending("deploying");
        }
        return instances == 0
                ? State.pending("stopped")
                : ready ? State.of(true, "running") : State.pending("not ready");
    }

    /** A task state of Mesos, in the words that the cluster has for instances. */
    static String ofTask(String state, Optional<Boolean> healthy) {
        return switch (state) {
            case "TASK_RUNNING" ->
                healthy.map(is -> is ? "healthy" : "unhealthy").orElse("running");
            case "TASK_STAGING" -> "starting";
            case "TASK_KILLING" -> "stopping";
            default -> state.replaceFirst("^TASK_", "").toLowerCase(Locale.ROOT);
        };
    }

    /**
     * The report with the word at its end. During a release the counts of both versions replace those of the
     * deployment.
     */
    static List<String> report(SlipwayClient client, Deployed found, Instant now) {
        List<String> lines = new ArrayList<>(found.report(now));
        String id = found.id();
        client.overview().service(id).ifPresent(service -> {
            if (!service.progress().isEmpty()) {
                lines.set(0, id + ": " + service.progress());
                lines.removeIf(line -> line.startsWith("Deployment "));
            }
            lines.add("State: " + service.status());
            if (service.json().get("held").flag(false)) {
                lines.add("  'slipway release promote " + id + "' continues, 'slipway release abort " + id
                        + "' rolls back");
            }
        });
        return lines;
    }
}
