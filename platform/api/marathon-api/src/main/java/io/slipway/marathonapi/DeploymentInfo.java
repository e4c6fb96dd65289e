package io.slipway.marathonapi;

import io.slipway.runtime.codes.WaitReason;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A running deployment, for the API.
 *
 * @param id a UUID
 * @param version time of its creation
 * @param affectedApps the apps and pods that it changes
 * @param steps all steps in order
 * @param currentActions the actions of the current step
 * @param currentStep number of the current step, starting with 1
 * @param waitReasons the reasons why it waits; an extension of Slipway
 */
public record DeploymentInfo(
        String id,
        Instant version,
        Set<PathId> affectedApps,
        List<Step> steps,
        List<Action> currentActions,
        int currentStep,
        List<WaitReason> waitReasons) {
    /** Copies the collections. */
    public DeploymentInfo {
        affectedApps = java.util.Collections.unmodifiableSortedSet(new java.util.TreeSet<>(affectedApps));
        steps = List.copyOf(steps);
        currentActions = List.copyOf(currentActions);
        waitReasons = List.copyOf(waitReasons);
    }

    /** The sentences of its reasons. */
    public List<String> reasonsInWords() {
        return WaitReason.messages(waitReasons);
    }

    /** The number of steps. */
    public int totalSteps() {
        return steps.size();
    }

    /** Actions that run at the same time. */
    public record Step(List<Action> actions) {
        /** Copies the list. */
        public Step {
            actions = List.copyOf(actions);
        }
    }

    /**
     * A change of one app or pod.
     *
     * @param action the kind of change
     * @param app id of the app or pod
     * @param pod whether it is a pod
     * @param readinessCheckResults the last results of its readiness check
     */
    public record Action(ActionType action, PathId app, boolean pod, List<ReadinessResult> readinessCheckResults) {
        /** Copies the list. */
        public Action {
            readinessCheckResults = List.copyOf(readinessCheckResults);
        }

        /** Without readiness results. */
        public static Action of(ActionType action, PathId app, boolean pod) {
            return new Action(action, app, pod, List.of());
        }
    }

    /** The kinds of changes, with the names that the API has for apps. For pods the names end in {@code Pod}. */
    public enum ActionType {
        StartApplication,
        StopApplication,
        ScaleApplication,
        RestartApplication
    }
}
