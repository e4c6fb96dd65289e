package io.slipway.deploy.apply;

import io.slipway.client.Capacity;
import io.slipway.definitions.comparison.FileDiff;
import io.slipway.deploy.FolderPlan;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What applying a folder would do.
 *
 * @param steps one for each object; those that do something come first, in their order
 * @param waves the objects that are compared again and applied together
 * @param forecast empty if nothing new would run, or the cluster cannot tell
 */
record Plan(
        Source source,
        List<Step> steps,
        List<List<Declared>> waves,
        List<Leftover> leftovers,
        Optional<Capacity.Forecast> forecast) {

    List<Leftover> removals() {
        return leftovers.stream()
                .filter(one -> one.fate() == Leftover.Fate.REMOVE)
                .toList();
    }

    /** The public form of the action of a step, or of the fate of a leftover. */
    static FolderPlan.Action action(Enum<?> internal) {
        return FolderPlan.Action.valueOf(internal.name());
    }

    /**
     * Its objects that need a word.
     *
     * @param showsEnv whether values that may be passwords are shown
     * @param showsFiles the same for the changed lines of config files
     */
    List<FolderPlan.Entry> entries(boolean showsEnv, boolean showsFiles) {
        Stream<FolderPlan.Entry> open = steps.stream()
                .filter(Step::isOpen)
                .map(step -> new FolderPlan.Entry(
                        step.object().type().word(),
                        step.object().id(),
                        step.object().file().name(),
                        action(step.action()),
                        step.compared(),
                        step.differences().stream()
                                .map(one -> one.shown(showsEnv))
                                .toList(),
                        step.restarts(),
                        notes(step, showsFiles)));
        Stream<FolderPlan.Entry> left = leftovers.stream()
                .map(one -> new FolderPlan.Entry(
                        one.item().kind(),
                        one.item().id(),
                        one.item().file(),
                        action(one.fate()),
                        true,
                        List.of(),
                        List.of(),
                        one.why().isEmpty() ? List.of() : List.of(one.why())));
        return Stream.concat(open, left).toList();
    }

    private static List<String> notes(Step step, boolean showsFiles) {
        List<String> notes = new ArrayList<>(step.notes());
        if (showsFiles && step.action() == Step.Action.UPDATE) {
            String id = step.object().id();
            if (step.object().is(ObjectType.COMPOSE)) {
                step.before()
                        .fields()
                        .forEach((name, app) -> notes.addAll(
                                FileDiff.between(app, step.after().get(name)).lines(id + "/" + name)));
            } else {
                notes.addAll(FileDiff.between(step.before(), step.after()).lines(id));
            }
        }
        return notes;
    }
}
