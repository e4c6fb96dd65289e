package io.slipway.installer.rollout;

import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Reason;
import io.slipway.installer.plan.Step;
import io.slipway.installer.steps.HostSteps;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Restarts a running daemon with its changes. If it does not start with a new configuration, the previous one is
 * restored, so that a typing mistake does not cost a master or an agent.
 */
final class Restart {
    private final Rollout.Setting setting;
    private final StepRunner work;
    private final String role;
    private final Map<Node, List<Step>> plan;

    /** @param role {@code master} or {@code agent} */
    Restart(Rollout.Setting setting, StepRunner work, String role, Map<Node, List<Step>> plan) {
        this.setting = setting;
        this.work = work;
        this.role = role;
        this.plan = plan;
    }

    /** Whether the daemon is running and has to be restarted. */
    static boolean isDue(List<Step> steps, String role) {
        return steps.stream().anyMatch(step -> step.item().name().equals(Layout.unit(role)) && step.restarts());
    }

    /** The steps that affect the daemon of a role; without a role, all that affect a daemon of the host. */
    static List<Step> activating(List<Step> steps, String role) {
        Set<String> others = role.isEmpty() ? Set.of() : names(role.equals("master") ? "agent" : "master");
        return steps.stream()
                .filter(step -> step.item().activates())
                .filter(step -> !others.contains(step.item().name()))
                .toList();
    }

    private static Set<String> names(String role) {
        return Set.of(Layout.unit(role), Layout.unitFile(role), Layout.settings(role));
    }

    /** Whether the settings or the unit of the daemon change. */
    boolean isReconfigured(Node node) {
        return steps(node).stream()
                .filter(step -> step.item().kind() == Item.Kind.FILE
                        && names(role).contains(step.item().name()))
                .anyMatch(step -> step.reason().kind() != Reason.Kind.MISSING);
    }

    private List<Step> steps(Node node) {
        return Objects.requireNonNull(plan.get(node));
    }

    /**
     * Restarts the daemon. If it does not start, the node is marked as failed.
     *
     * @param chosen the steps, including that of the service
     * @param awaited returns when the daemon is ready; otherwise throws an exception, or marks the node as failed
     * @return whether the daemon runs, if only with its previous configuration
     */
    boolean of(Node node, StepRunner.Choice chosen, Runnable awaited) {
        boolean reconfigured = isReconfigured(node);
        if (reconfigured) {
            onHost(node, steps -> steps.saveConfiguration(role)).ifPresent(failure -> work.fail(node.spec(), failure));
        }
        if (work.hasFailed(node)) {
            return false; // nothing was changed
        }
        work.on(List.of(node), chosen, plan, role + " restarted");
        if (!work.hasFailed(node)) {
            try {
                awaited.run();
            } catch (RolloutException e) {
                work.fail(
                        node.spec(),
                        String.valueOf(e.getMessage()),
                        "see 'journalctl -u " + Layout.unit(role) + "' there");
            }
        }
        return !work.hasFailed(node) || (reconfigured && restorePrevious(node));
    }

    private interface HostAction {
        void on(HostSteps steps);
    }

    private Optional<HostException> onHost(Node node, HostAction action) {
        Outcome<Boolean> outcome = setting.fleet().on(node.spec(), (spec, host) -> {
            action.on(work.steps(host));
            return true;
        });
        return outcome.failure();
    }

    /** Returns whether the daemon has started. */
    private boolean restorePrevious(Node node) {
        Optional<HostException> failed = onHost(node, steps -> steps.restoreConfiguration(role));
        String now = failed.map(
                        failure -> "Its previous configuration was restored, but it does not start with that either: "
                                + failure.found())
                .orElse("It runs with its previous configuration again");
        work.updateFailure(node.spec(), now + "; correct the new one in cluster.yaml");
        return failed.isEmpty();
    }
}
