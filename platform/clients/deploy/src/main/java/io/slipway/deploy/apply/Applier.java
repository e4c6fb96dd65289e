package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.FolderPlan;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import java.util.ArrayList;
import java.util.List;

/** Carries out a plan. The first failure ends it, so nothing is pruned after one. */
record Applier(Caller caller, Cluster cluster, Kinds kinds, Records records) {
    void apply(Plan plan, boolean wipe) {
        records.begin(plan);
        plan.waves().forEach(this::apply);
        kinds.all().forEach(ObjectKind::finish);
        for (Leftover leftover : plan.removals()) {
            caller.report(new Event.Applying(
                    FolderPlan.Action.REMOVE,
                    leftover.item().kind(),
                    leftover.item().id()));
            cluster.refresh();
            ObjectKind kind = kinds.find(leftover.item()).orElseThrow();
            if (!kind.present(leftover.item().id()).isMissing()) {
                kind.remove(leftover.item().id(), wipe);
            }
            records.removed(leftover);
        }
    }

    /** They are compared again, because earlier waves may have made them readable, or changed what they need. */
    private void apply(List<Declared> wave) {
        ObjectKind kind = kinds.of(wave.get(0));
        List<Step> done = new ArrayList<>();
        List<Step> open = new ArrayList<>();
        for (Step step : compare(kind, wave)) {
            if (!step.compared() && step.action().changes()) {
                throw new DeployException(step.object().placed(String.join("; ", step.notes())));
            } else if (step.compared()) {
                (step.action() == Step.Action.NONE ? done : open).add(step);
            }
        }
        records.creating(open);
        open.forEach(step -> caller.report(new Event.Applying(
                Plan.action(step.action()),
                step.object().type().word(),
                step.object().id())));
        try {
            kind.apply(open, done::add);
        } catch (ClientException e) {
            Step failed = open.stream()
                    .filter(step -> !done.contains(step))
                    .findFirst()
                    .orElse(open.get(0));
            throw new DeployException(failed.object().placed(cluster.explained(e)));
        } finally {
            if (!done.isEmpty()) {
                records.applied(done);
            }
        }
        if (kind.isChecked() && !open.isEmpty()) {
            compare(kind, wave)
                    .forEach(step -> step.differences()
                            .forEach(one -> cluster.warn(step.object()
                                    .placed("the cluster has another value than the file, "
                                            + "so each run will find a change: "
                                            + one.shown(false).inWords(false)))));
        }
    }

    private List<Step> compare(ObjectKind kind, List<Declared> wave) {
        cluster.refresh();
        List<String> errors = new ArrayList<>();
        List<Step> steps = kind.plan(wave, errors);
        if (!errors.isEmpty()) {
            throw new DeployException(String.join("\n", errors));
        }
        return steps;
    }
}
