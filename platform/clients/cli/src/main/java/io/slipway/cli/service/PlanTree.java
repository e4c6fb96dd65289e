package io.slipway.cli.service;

import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A plan as a tree of phases and steps: how long each takes, and why it waits. Pure. */
final class PlanTree {
    private static final Set<String> OVER = Set.of("COMPLETE", "ERROR");

    private PlanTree() {}

    static List<String> lines(String name, Json plan, Instant now) {
        List<String> lines = new ArrayList<>();
        lines.add(name + " (" + plan.get("strategy").text("serial") + ") "
                + plan.get("status").text("") + time(plan, now) + why(plan));
        List<Json> phases = plan.get("phases").items();
        for (int i = 0; i < phases.size(); i++) {
            Json phase = phases.get(i);
            boolean last = i == phases.size() - 1;
            lines.add((last ? "└─ " : "├─ ") + phase.get("name").text("") + " ("
                    + phase.get("strategy").text("serial") + ") "
                    + phase.get("status").text(""));
            List<Json> steps = phase.get("steps").items();
            int width = steps.stream()
                    .mapToInt(step -> step.get("name").text("").length())
                    .max()
                    .orElse(0);
            for (int k = 0; k < steps.size(); k++) {
                Json step = steps.get(k);
                String label = step.get("name").text("");
                lines.add((last ? "   " : "│  ")
                        + (k == steps.size() - 1 ? "└─ " : "├─ ")
                        + label
                        + " ".repeat(width - label.length() + 2)
                        + step.get("status").text("")
                        + time(step, now)
                        + progress(step)
                        + why(step));
            }
        }
        return lines;
    }

    /** How long it has been running, or took. */
    private static String time(Json part, Instant now) {
        String started = part.get("startedAt").text("");
        String finished = part.get("finishedAt").text("");
        if (started.isEmpty()) {
            return "";
        }
        try {
            Duration time =
                    Duration.between(Instant.parse(started), finished.isEmpty() ? now : Instant.parse(finished));
            return (finished.isEmpty() ? ", for " : ", took ") + Format.duration(time);
        } catch (DateTimeException e) {
            return "";
        }
    }

    static String progress(Json step) {
        Json progress = step.get("progress");
        long total = progress.get("total").number(0);
        return progress.isMissing() || OVER.contains(step.get("status").text(""))
                ? ""
                : ", " + Format.number(progress.get("done").number(0))
                        + (total > 0 ? " of " + Format.number(total) : "") + " "
                        + progress.get("unit").text("");
    }

    private static String why(Json part) {
        String reason = part.get("reason").text("");
        return reason.isEmpty() ? "" : ": " + reason;
    }

    /** One line about the present step, for progress. */
    static String summary(String name, Json plan) {
        List<Json> steps = plan.get("phases").items().stream()
                .flatMap(phase -> phase.get("steps").items().stream())
                .toList();
        long done = steps.stream()
                .filter(step -> step.get("status").text("").equals("COMPLETE"))
                .count();
        String present = steps.stream()
                .filter(step -> !step.get("reason").text("").isEmpty()
                        && !OVER.contains(step.get("status").text("")))
                .findFirst()
                .map(step -> "; " + step.get("name").text("") + progress(step) + why(step))
                .orElse("");
        return name + ": " + done + " of " + Format.count(steps.size(), "step") + " complete" + present;
    }
}
