package io.slipway.cli.service;

import io.slipway.client.ServicePlan;
import io.slipway.client.ServicePlan.Phase;
import io.slipway.client.ServicePlan.Status;
import io.slipway.client.ServicePlan.Step;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A plan as a tree of phases and steps: how long each takes, and why it waits. Pure. */
final class PlanTree {

    private PlanTree() {}

    static List<String> lines(String name, ServicePlan plan, Instant now) {
        List<String> lines = new ArrayList<>();
        lines.add(name + " (" + strategy(plan.strategy()) + ") " + plan.status()
                + time(plan.startedAt(), plan.finishedAt(), now) + why(plan.reason()));
        List<Phase> phases = plan.phases();
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            boolean last = i == phases.size() - 1;
            lines.add(
                    (last ? "└─ " : "├─ ") + phase.name() + " (" + strategy(phase.strategy()) + ") " + phase.status());
            List<Step> steps = phase.steps();
            int width =
                    steps.stream().mapToInt(step -> step.name().length()).max().orElse(0);
            for (int k = 0; k < steps.size(); k++) {
                Step step = steps.get(k);
                String label = step.name();
                lines.add((last ? "   " : "│  ")
                        + (k == steps.size() - 1 ? "└─ " : "├─ ")
                        + label
                        + " ".repeat(width - label.length() + 2)
                        + step.status()
                        + time(step.startedAt(), step.finishedAt(), now)
                        + progress(step)
                        + why(step.reason()));
            }
        }
        return lines;
    }

    /** How long it has been running, or took. */
    private static String time(Optional<Instant> started, Optional<Instant> finished, Instant now) {
        return started.map(start -> (finished.isEmpty() ? ", for " : ", took ")
                        + Format.duration(Duration.between(start, finished.orElse(now))))
                .orElse("");
    }

    private static String strategy(String name) {
        return name.isEmpty() ? "serial" : name;
    }

    static String progress(Step step) {
        return step.progress()
                .filter(_ -> !step.status().isFinal())
                .map(progress -> ", " + Format.number(progress.done())
                        + (progress.total() > 0 ? " of " + Format.number(progress.total()) : "") + " "
                        + progress.unit())
                .orElse("");
    }

    private static String why(String reason) {
        return reason.isEmpty() ? "" : ": " + reason;
    }

    /** One line about the present step, for progress. */
    static String summary(String name, ServicePlan plan) {
        List<Step> steps = plan.steps();
        long done =
                steps.stream().filter(step -> step.status() == Status.COMPLETE).count();
        String present = steps.stream()
                .filter(step -> !step.reason().isEmpty() && !step.status().isFinal())
                .findFirst()
                .map(step -> "; " + step.name() + progress(step) + why(step.reason()))
                .orElse("");
        return name + ": " + done + " of " + Format.count(steps.size(), "step") + " complete" + present;
    }
}
