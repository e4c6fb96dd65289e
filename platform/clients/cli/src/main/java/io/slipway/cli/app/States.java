package io.slipway.cli.app;

import io.slipway.cli.terminal.State;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Overview;
import io.slipway.client.Pod;
import io.slipway.client.ProblemReport;
import io.slipway.client.QueueEntry;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.ServedRoutes;
import io.slipway.deploy.watch.WaitReasons;
import io.slipway.runtime.text.EscapedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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

    /** @param named null for another team's, and for one that is too new for the list */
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

    /**
     * The report with the word at its end. During a release the counts of both versions replace those of the
     * deployment.
     */
    static List<String> report(SlipwayClient client, Deployed found, Instant now, int width) {
        List<String> lines = new ArrayList<>(found.report(now, width));
        String id = found.id();
        Optional<String> outage = Optional.ofNullable(outages(client).get(id));
        client.overview().service(id).ifPresent(service -> {
            if (!service.progress().isEmpty()) {
                lines.set(0, id + ": " + service.progress());
                lines.removeIf(line -> line.startsWith("Deployment "));
            }
            lines.add("State: "
                    + (outage.isPresent() && service.status().equals("running") ? "unavailable" : service.status()));
            if (service.held().orElse(false)) {
                lines.add("  'slipway release promote " + id + "' continues, 'slipway release abort " + id
                        + "' rolls back");
            }
        });
        lines.addAll(ServedRoutes.of(client, new App(found.json()).labels().keySet().stream())
                .lines(id));
        outage.ifPresent(cause -> lines.add("Critical problem: " + cause));
        return lines;
    }

    /** Why apps are down for their users, by id. The scheduler's counts may not show that yet. */
    static Map<String, String> outages(SlipwayClient client) {
        try {
            return client.problems().problems().stream()
                    .filter(one -> one.critical() && one.kind().equals("app-failing"))
                    .collect(Collectors.toMap(
                            ProblemReport.Item::subject, one -> EscapedText.line(one.cause()), (first, next) -> first));
        } catch (ClientException e) {
            if (e.status() != 503) {
                throw e;
            }
            return Map.of(); // the master has just begun to lead
        }
    }

    /** An app that is down for its users does not count as running. */
    static State unlessDown(State state, @Nullable String outage) {
        return outage != null && state.level() == State.Level.GOOD
                ? new State("unavailable: " + outage, State.Level.BAD)
                : state;
    }
}
