package io.slipway.installer.rollout;

import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.steps.HostSteps;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs steps on many hosts in parallel and collects the results. Hosts that have failed are skipped. Used by one
 * thread.
 */
final class StepRunner {
    private final Rollout.Setting setting;
    private final Map<HostSpec, String> failures = new LinkedHashMap<>();
    private final Map<HostSpec, String> reasons = new HashMap<>();
    private final Map<HostSpec, Duration> took = new ConcurrentHashMap<>();
    private final Map<HostSpec, Integer> done = new ConcurrentHashMap<>();
    private volatile ArchiveDelivery delivery;

    StepRunner(Rollout.Setting setting) {
        this.setting = setting;
        this.delivery = delivery(Map.of());
    }

    /** Selects steps of a host. */
    interface Choice {
        List<Step> of(Node node, List<Step> steps);
    }

    /** The reasons why hosts failed. */
    Map<HostSpec, String> failures() {
        return Map.copyOf(failures);
    }

    boolean hasFailed(Node node) {
        return failures.containsKey(node.spec());
    }

    Rollout.Summary summary() {
        return new Rollout.Summary(failures(), Map.copyOf(took), Map.copyOf(done));
    }

    HostSteps steps(Host host) {
        return new HostSteps(host, "", setting.inventory().ssh().commandTimeout());
    }

    void fail(HostSpec spec, HostException failure) {
        fail(spec, failure.found(), failure.remedy());
    }

    void fail(HostSpec spec, String found, String remedy) {
        String why = open(found);
        reasons.put(spec, why);
        failures.put(spec, why + "; " + remedy);
        setting.listener().failed(spec.address(), why + "; " + remedy);
        setting.state().log(spec.address(), "failed: " + found);
        setting.progress().accept(spec.address() + "  failed: " + found);
    }

    /** Removes the period at the end, so that the text can continue. */
    private static String open(String text) {
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }

    /** Updates the reason of a failed host with its current state and what to do now. */
    void updateFailure(HostSpec spec, String text) {
        String why = reasons.get(spec);
        failures.put(spec, why == null ? text : why + ".\n  " + text);
        setting.state().log(spec.address(), text);
        setting.progress().accept(spec.address() + "  " + text);
    }

    /** @param state what was done so far */
    void throwIfMasterFailed(String state) {
        List<HostSpec> masters =
                failures.keySet().stream().filter(HostSpec::isMaster).toList();
        if (!masters.isEmpty()) {
            StringBuilder text = new StringBuilder("a master failed, so the deployment was stopped; " + state + ":");
            masters.forEach(master ->
                    text.append("\n  ").append(master.address()).append(": ").append(failures.get(master)));
            throw new RolloutException(text + "\nFix the cause, then run the command again.");
        }
    }

    /** Runs all steps that do not affect daemons, on all hosts in parallel. */
    void prepare(Map<Node, List<Step>> plan) {
        endProbes(plan.keySet());
        delivery = delivery(plan);
        try {
            on(
                    plan.keySet(),
                    (node, steps) -> steps.stream()
                            .filter(step -> !step.item().activates())
                            .toList(),
                    plan,
                    "prepared");
        } finally {
            delivery.end(setting.fleet());
        }
    }

    /** An installer that was killed may have left its {@link ArchiveServer} on the port of the front door. */
    private void endProbes(Collection<Node> nodes) {
        setting.fleet()
                .onAll(nodes.stream().map(Node::spec).toList(), (spec, host) -> {
                    Probes.end(host, setting.inventory().clusterName());
                    return true;
                })
                .forEach((spec, outcome) -> outcome.failure().ifPresent(failure -> fail(spec, failure)));
    }

    private ArchiveDelivery delivery(Map<Node, List<Step>> plan) {
        long wanting = plan.values().stream()
                .filter(steps -> steps.stream().anyMatch(step -> step.item().kind() == Item.Kind.RELEASE))
                .count();
        return new ArchiveDelivery(new ArchiveDelivery.Plan(
                setting.release(),
                (int) wanting,
                setting.inventory().clusterName(),
                setting.inventory().ports().frontDoor(),
                setting.clock(),
                Ids.secure(),
                setting.progress(),
                setting.listener()));
    }

    /** Runs the selected steps on these hosts in parallel. */
    void on(Collection<Node> nodes, Choice choice, Map<Node, List<Step>> plan, String word) {
        Map<HostSpec, Node> bySpec = new LinkedHashMap<>();
        nodes.stream().filter(node -> !hasFailed(node)).forEach(node -> bySpec.put(node.spec(), node));
        Map<HostSpec, Outcome<Integer>> outcomes = setting.fleet().onAll(bySpec.keySet(), (spec, host) -> {
            Node node = Objects.requireNonNull(bySpec.get(spec));
            List<Step> chosen = choice.of(node, Objects.requireNonNull(plan.get(node)));
            long before = setting.clock().nanoTime();
            perform(node, host, chosen);
            Duration time = Duration.ofNanos(setting.clock().nanoTime() - before);
            took.merge(spec, time, Duration::plus);
            done.merge(spec, chosen.size(), Integer::sum);
            if (!chosen.isEmpty()) {
                setting.progress()
                        .accept(spec.address() + "  " + word + ", " + Format.count(chosen.size(), "step") + " in "
                                + Format.seconds(time));
            }
            return chosen.size();
        });
        outcomes.forEach((spec, outcome) -> outcome.failure().ifPresent(failure -> fail(spec, failure)));
    }

    private void perform(Node node, Host host, List<Step> chosen) {
        HostSteps steps = steps(host);
        String name = node.spec().address();
        for (List<Step> together : HostSteps.batches(chosen)) {
            setting.listener().began(name, together.get(0).item().id());
            if (together.get(0).item().kind() == Item.Kind.RELEASE) {
                delivery.deliver(node, host, steps);
            }
            steps.perform(together, step -> {
                setting.state().log(name, step.text() + " done");
                setting.state().journal(name + " " + step.text());
                setting.listener().done(name);
            });
        }
    }
}
