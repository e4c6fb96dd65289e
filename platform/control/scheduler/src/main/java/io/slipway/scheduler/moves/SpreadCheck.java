package io.slipway.scheduler.moves;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.placement.Distribution;
import io.slipway.placement.Node;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.launch.WaitingApp;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the move that spreads one app better. Placement chooses the target, so preferences and constraints hold.
 */
final class SpreadCheck {
    private final Survey survey;
    private final RunSpec app;
    private final List<Instance> placed;
    private final Distribution distribution;

    /**
     * The result.
     *
     * @param source the instance to move; null unless the state is {@code UNEVEN}
     * @param startsFirst whether its replacement has room beside it
     */
    record Proposal(AppSpread spread, @Nullable Instance source, boolean startsFirst) {}

    private SpreadCheck(Survey survey, RunSpec app) {
        this.survey = survey;
        this.app = app;
        this.placed = survey.core().instances(app.id()).stream()
                .filter(one -> one.counts() && one.run() != null)
                .toList();
        this.distribution = new Distribution(placed.stream().map(survey::node).toList());
    }

    /** Empty for an app with one instance or with data on its nodes, and in a cluster that packs its tasks. */
    static Optional<SpreadCheck> of(Survey survey, PathId id) {
        return survey.core()
                .runSpec(id)
                .filter(app -> survey.strategy() == Strategy.SPREAD
                        && app.instances() > 1
                        && app.instances() <= WaitingApp.COUNTED_MAX
                        && Endings.count(app, survey.core().instances(id)) == 0
                        && !survey.core().isStationary(app)
                        && !DataUse.of(app).bindsToNodes()
                        && !ServiceLabels.isUpdatedByPlan(app))
                .map(app -> new SpreadCheck(survey, app))
                .filter(check -> check.placed.size() > 1);
    }

    Distribution distribution() {
        return distribution;
    }

    /** The node or zone with all its instances, if the cluster has another. */
    Optional<String> singlePlace() {
        return survey.room().nodes().stream()
                .flatMap(node -> distribution.singlePlace(node).stream())
                .findFirst();
    }

    /** Whether it runs on several nodes, and in several zones if the cluster has them. */
    boolean isSpread() {
        return singlePlace().isEmpty()
                && placed.stream().map(one -> one.placed().agentId()).distinct().count() > 1;
    }

    /**
     * Empty if the app is spread as well as it can be, over several nodes.
     *
     * @param requested whether a person asks for the move
     */
    Optional<Proposal> propose(boolean requested) {
        for (Node from : distribution.crowded()) {
            if (survey.room().nodes().stream().noneMatch(to -> distribution.improves(from, to))) {
                continue;
            }
            Instance source = placed.stream()
                    .filter(one -> one.placed().agentId().equals(from.agentId()))
                    .max(Comparator.comparingInt(Instance::index))
                    .orElseThrow();
            Optional<Node> target = survey.replacement(app, source, true).seats().stream()
                    .map(Room.Seat::node)
                    .filter(to -> distribution.improves(from, to))
                    .findFirst();
            if (target.isPresent()) {
                return Optional.of(move(source, target.get(), requested));
            }
        }
        return singlePlace().map(place -> new Proposal(spread(place, AppSpread.State.FIXED, whyFixed()), null, false));
    }

    private Proposal move(Instance source, Node target, boolean requested) {
        AppSpread spread = spread(
                distribution.singlePlace(target).orElse(""),
                AppSpread.State.UNEVEN,
                "an instance can move from " + source.placed().hostname() + " to " + target.hostname());
        if (survey.isBusy(app.id())) {
            return blocked(spread, "a deployment or drain of it has to end first");
        }
        if (placed.size() != app.instances() || !placed.stream().allMatch(one -> Serving.isServing(app, one))) {
            return blocked(spread, "all its instances have to serve first");
        }
        Optional<String> cramped = ReplaceRules.allowsExtra(app)
                ? survey.replacement(app, source, false).reasons().stream().findFirst()
                : Optional.of("its maximumOverCapacity allows no further instance");
        DisruptionBudget budget = survey.budgets().apply(app.id());
        int spare = requested ? budget.spareOnRequest(app, placed.size()) : placed.size() - budget.minServing(app);
        if (cramped.isEmpty()) {
            return new Proposal(spread, source, true);
        }
        String stop = placed.size() > budget.minServing(app)
                ? ", but must stop first: "
                : ", but must stop first, which never happens automatically without a disruptionPercent: ";
        return spare > 0
                ? new Proposal(spread.in(spread.state(), spread.detail() + stop + cramped.get()), source, false)
                : blocked(
                        spread, "it needs a higher disruptionPercent, or room for one more instance: " + cramped.get());
    }

    private static Proposal blocked(AppSpread spread, String why) {
        return new Proposal(spread.in(AppSpread.State.BLOCKED, why), null, false);
    }

    private String whyFixed() {
        Instance any = placed.get(0);
        List<Node> others = survey.room().nodes().stream()
                .filter(node -> distribution.singlePlace(node).isPresent())
                .toList();
        return survey
                .room()
                .attempt(
                        survey.requirements(app),
                        survey.siblings(app, any),
                        others,
                        List.of(any.placed().seat()))
                .reasons()
                .stream()
                .findFirst()
                .orElse("its preferences, or the Java that it needs, favour this place");
    }

    AppSpread spread(String onlyIn, AppSpread.State state, String detail) {
        Map<String, Integer> hosts = new TreeMap<>();
        placed.forEach(one -> hosts.merge(one.placed().hostname(), 1, Integer::sum));
        return new AppSpread(app.id().toString(), hosts, onlyIn, state, detail);
    }
}
