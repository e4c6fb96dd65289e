package io.slipway.cli.apply;

import io.slipway.cli.apply.kinds.Step;
import io.slipway.cli.apply.source.Declared;
import io.slipway.cli.apply.source.Source;
import io.slipway.client.Capacity;
import java.util.List;
import java.util.Optional;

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
    boolean differs() {
        return steps.stream().anyMatch(step -> step.action() != Step.Action.NONE)
                || !removals().isEmpty();
    }

    boolean fits() {
        return forecast.map(Capacity.Forecast::fits).orElse(true);
    }

    List<Leftover> removals() {
        return leftovers.stream()
                .filter(one -> one.fate() == Leftover.Fate.REMOVE)
                .toList();
    }
}
