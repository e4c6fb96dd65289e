package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.FolderPlan;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.OwnVolumes;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.Source;
import java.util.ArrayList;
import java.util.List;

/** Carries out a plan. The first failure ends it, so nothing is pruned after one. */
record Applier(Caller caller, Cluster cluster, Kinds kinds, Records records) {
    /** An object with volumes stays on record until they are deleted, so that a second run finds them. */
    void apply(Plan plan, boolean wipe, OwnVolumes volumes) {
        records.begin(plan);
        plan.waves().forEach(this::apply);
        kinds.all().forEach(ObjectKind::finish);
        List<Leftover> withData = new ArrayList<>();
        for (Leftover leftover : plan.removals()) {
            String id = leftover.item().id();
            caller.report(
                    new Event.Applying(FolderPlan.Action.REMOVE, leftover.item().kind(), id));
            cluster.refresh();
            ObjectKind kind = kinds.find(leftover.item()).orElseThrow();
            String own = volumes.note(kind.volumeUsers(id));
            if (!kind.present(id).isMissing()) {
                if (!own.isEmpty()) {
                    records.wiping(leftover, own);
                }
                kind.remove(id, wipe);
            }
            if (wipe && (!own.isEmpty() || leftover.item().notes().containsKey(OwnVolumes.NOTE))) {
                withData.add(leftover);
            } else {
                records.removed(leftover);
            }
        }
        volumes.delete();
        withData.forEach(records::removed);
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
        List<Step> creations = open.stream()
                .filter(step -> step.action() == Step.Action.CREATE)
                .toList();
        cluster.releases()
                .onStart(release -> records.started(creations.stream()
                        .filter(step -> release.apps().stream()
                                .anyMatch(app ->
                                        Source.isWithin(app, step.object().id())))
                        .toList()));
        try {
            kind.apply(open, done::add);
        } catch (DeployException e) {
            if (e.code() == DeployException.Code.ROLLED_BACK) {
                forgetAbsent(kind, creations);
            }
            throw e;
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

    /** What somebody creates with the same id later is not the folder's. */
    private void forgetAbsent(ObjectKind kind, List<Step> creations) {
        try {
            cluster.refresh();
            records.forget(creations.stream()
                    .filter(step -> kind.present(step.object().id()).isMissing())
                    .toList());
        } catch (ClientException e) {
            cluster.warn("the records of what was rolled back stay: " + e.getMessage());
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
