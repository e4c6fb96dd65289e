package io.slipway.scheduler.snapshot;

import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.placement.Rejection;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.ScaleRules;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.offers.OfferDemand;
import io.slipway.scheduler.offers.OfferStats;
import io.slipway.scheduler.offers.WithheldOffers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why apps and deployments wait. The API has the reasons as {@code waitReasons}. */
final class WaitReasons {
    private static final int AGENTS_SHOWN = 3;

    /** A master offers free resources at once. Only after this time is a missing offer reported. */
    private static final Duration FIRST_OFFER_WITHIN = Duration.ofSeconds(2);

    /** Offers are requested repeatedly. An agent without an offer for so long is no longer offered. */
    private static final Duration OFFERED_AGAIN_WITHIN = OfferDemand.REPEAT.multipliedBy(3);

    private WaitReasons() {}

    /** Why an app in back-off is not launched for the time {@code left}, with its last failure. */
    static List<WaitReason> delayed(Duration left, List<Failure> failures) {
        return List.of(new WaitReason(
                WaitCode.BACK_OFF,
                "the next launch is in " + seconds(left) + ", because tasks of the app failed"
                        + failures.stream()
                                .findFirst()
                                .map(WaitReasons::lastFailure)
                                .orElse("")));
    }

    /** Why an app that is not in back-off waits: first what must change, then why other agents do not help. */
    static List<WaitReason> waiting(
            RunSpec app,
            List<Instance> instances,
            List<String> fullNodes,
            OfferStats stats,
            WithheldOffers withheld,
            Instant now) {
        if (Duration.between(stats.since(), now).compareTo(FIRST_OFFER_WITHIN) < 0
                && stats.processed() == 0
                && fullNodes.isEmpty()) {
            return List.of(
                    new WaitReason(WaitCode.OFFERS_REQUESTED, "waiting for offers, which were requested just now"));
        }
        List<WaitReason> reasons = new ArrayList<>(withheld.reasons(app));
        if (!fullNodes.isEmpty()) { // they may have nothing to offer, and other agents do not matter
            reasons.removeIf(reason -> withheld.agents().containsValue(reason.message()));
            reasons.addAll(0, WaitReason.all(WaitCode.INSTANCE_HELD, fullNodes));
            return List.copyOf(reasons);
        }
        List<OfferStats.Refusal> refusals = recent(stats, withheld, now);
        reasons.addAll(rejected(app, refusals));
        usedByOwnInstance(app, instances, refusals)
                .ifPresent(why -> reasons.add(new WaitReason(WaitCode.OWN_PORT, why)));
        if (!refusals.stream().allMatch(WaitReasons::isOutsidePool)
                && refusals.stream().allMatch(WaitReasons::isLasting)) {
            // Lists show only the first sentence, and what the master withholds would not fit either.
            List<WaitReason> passing =
                    reasons.stream().filter(withheld.roles()::containsValue).toList();
            reasons.removeAll(passing);
            reasons.addAll(passing);
        }
        // An agent that takes no tasks may have nothing to do with this app.
        if (!refusals.isEmpty() && !awaitsWithheld(refusals, withheld)) {
            reasons.removeAll(withheld.ofAgents());
            reasons.addAll(withheld.ofAgents());
            unmatched(app, refusals, withheld).ifPresent(lack -> reasons.set(0, after(lack, reasons.get(0))));
        }
        if (reasons.isEmpty() && !isOffered(stats, now)) {
            reasons.add(new WaitReason(
                    WaitCode.NO_OFFERS,
                    "there are no " + (stats.processed() == 0 ? "" : "more ") + "offers"
                            + (app.scheduling().revocable()
                                    ? ": it is revocable, and no agent has idle CPUs and memory to lend"
                                    : ": no agent is connected, or none has free resources")));
        }
        if (!reasons.isEmpty()) {
            withheld.ofPublicAgents(app).ifPresent(why -> reasons.add(new WaitReason(WaitCode.PUBLIC_AGENTS, why)));
        }
        return reasons.stream().distinct().toList();
    }

    private static List<WaitReason> rejected(RunSpec app, List<OfferStats.Refusal> refusals) {
        List<WaitReason> reasons = new ArrayList<>();
        refusals.stream()
                .limit(AGENTS_SHOWN)
                .flatMap(refusal -> refusal.rejections().stream())
                .forEach(one -> reasons.add(new WaitReason(one.rule().code(app.role()), one.sentence())));
        if (refusals.size() > AGENTS_SHOWN) {
            reasons.add(new WaitReason(
                    WaitCode.OTHER_AGENTS,
                    (refusals.size() - AGENTS_SHOWN) + " other agents do not fit either: " + summary(refusals)));
        }
        return reasons;
    }

    private static WaitReason after(Object start, WaitReason reason) {
        return reason.withMessage(start + ": " + reason.message());
    }

    /**
     * Puts before the other reasons that an instance waits because it was preempted, and what preemption does for the
     * app.
     *
     * @param ofMaster null if the master says nothing
     */
    static List<WaitReason> withPreemption(
            @Nullable String ofMaster, List<Instance> waiting, List<Failure> failures, List<WaitReason> others) {
        Stream<WaitReason> preempted = failures.stream()
                .filter(Failure::isPreemption)
                .filter(failure -> InstanceId.ofTask(failure.taskId())
                        .filter(ref -> waiting.stream()
                                .anyMatch(one ->
                                        one.id().equals(ref.instance()) && one.incarnation() == ref.incarnation() + 1))
                        .isPresent())
                .limit(1)
                .map(failure -> new WaitReason(
                        WaitCode.PREEMPTED, "a task had to leave " + failure.host() + ": " + failure.message()));
        // Lists show only the first sentence, and the master does not know why offers did not fit.
        Stream<WaitReason> first = Stream.concat(
                Stream.ofNullable(ofMaster).map(why -> new WaitReason(WaitCode.PREEMPTING, why)),
                others.stream().limit(1))
                .reduce((one, other) -> other.withMessage(one.message() + "; " + other.message()))
                .stream();
        return Stream.of(preempted, first, others.stream().skip(1))
                .flatMap(some -> some)
                .toList();
    }

    /** If constraints exclude all offers, an agent that meets them may exist and have made none. */
    private static Optional<String> unmatched(RunSpec app, List<OfferStats.Refusal> refusals, WithheldOffers withheld) {
        if (!refusals.stream().allMatch(refusal -> breaks(refusal, RejectReason.UnfulfilledConstraint))) {
            return Optional.empty();
        }
        if (refusals.stream().allMatch(WaitReasons::isOutsidePool)) {
            return Optional.of("no agent that pools allow it takes tasks and has room");
        }
        if (app.scheduling().revocable()) {
            return Optional.of("no agent that meets its constraints has enough idle CPUs and memory to lend");
        }
        return withheld.agents().isEmpty()
                ? Optional.empty()
                : Optional.of("no agent that takes tasks and has room meets its constraints");
    }

    private static boolean isOutsidePool(OfferStats.Refusal refusal) {
        return refusal.rejections().stream().anyMatch(Rejection::isOfPool);
    }

    private static boolean breaks(OfferStats.Refusal refusal, RejectReason rule) {
        return refusal.rejections().stream().anyMatch(one -> one.rule() == rule);
    }

    /** Whether the instance could not run on this agent, however much room it had. */
    private static boolean isExcluded(OfferStats.Refusal refusal) {
        return breaks(refusal, RejectReason.UnfulfilledConstraint)
                || refusal.rejections().stream().anyMatch(one -> one.subject().equals("data"));
    }

    /** Whether an instance waits for its data on an agent that is offered to nobody. */
    private static boolean awaitsWithheld(List<OfferStats.Refusal> refusals, WithheldOffers withheld) {
        return refusals.stream()
                .flatMap(refusal -> refusal.rejections().stream())
                .anyMatch(one -> one.subject().equals("data")
                        && withheld.agents().keySet().stream()
                                .anyMatch(agent -> agent.value().equals(one.wanted())));
    }

    /** Whether more free resources on the agent would not help. */
    private static boolean isLasting(OfferStats.Refusal refusal) {
        return refusal.rejections().stream()
                .map(Rejection::rule)
                .anyMatch(rule -> rule == RejectReason.UnfulfilledConstraint || rule == RejectReason.InsufficientQuota);
    }

    /** The latest rejections of agents that are still offered, the best candidate first. */
    private static List<OfferStats.Refusal> recent(OfferStats stats, WithheldOffers withheld, Instant now) {
        return stats.refusals().stream()
                .filter(refusal ->
                        isRecent(refusal.at(), now) && !withheld.agents().containsKey(refusal.agentId()))
                .sorted(Comparator.comparing(WaitReasons::isExcluded)
                        .thenComparing(WaitReasons::isOutsidePool)
                        .thenComparingInt(refusal -> refusal.rejections().size())
                        .thenComparingDouble(refusal -> missing(refusal.rejections())))
                .toList();
    }

    private static boolean isOffered(OfferStats stats, Instant now) {
        Instant used = stats.lastUsedAt();
        Instant unused = stats.lastUnusedAt();
        return (used != null && isRecent(used, now)) || (unused != null && isRecent(unused, now));
    }

    private static boolean isRecent(Instant offered, Instant now) {
        return offered.plus(OFFERED_AGAIN_WITHIN).isAfter(now);
    }

    private static String lastFailure(Failure failure) {
        return "; last failure: " + failure.state() + " on " + failure.host() + ", " + failure.message();
    }

    private static double missing(List<Rejection> rejections) {
        return rejections.stream().mapToDouble(Rejection::missing).sum();
    }

    private static String summary(List<OfferStats.Refusal> refusals) {
        Map<String, Integer> rules = new TreeMap<>();
        refusals.forEach(refusal -> refusal.rejections()
                .forEach(rejection -> rules.merge(rejection.rule().name(), 1, Integer::sum)));
        List<String> parts = new ArrayList<>();
        rules.forEach((rule, count) -> parts.add(rule + " " + count));
        return String.join(", ", parts);
    }

    /** A new instance may need a port of an old instance, which is only stopped after the new one has started. */
    private static Optional<String> usedByOwnInstance(
            RunSpec app, List<Instance> instances, List<OfferStats.Refusal> refusals) {
        for (OfferStats.Refusal refusal : refusals) {
            for (Rejection rejection : refusal.rejections()) {
                for (Instance other : instances) {
                    Run run = other.run();
                    if (run != null
                            && run.agentId().equals(rejection.agentId())
                            && rejection.port() != null
                            && run.ports().contains(rejection.port())) {
                        return Optional.of(rejection.subject() + " on " + rejection.hostname()
                                + " is used by this app's own instance " + other.id()
                                + "; with upgradeStrategy.minimumHealthCapacity below 1 (now "
                                + app.upgradeStrategy().minimumHealthCapacity() + ") it can be stopped first");
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** What a deployment currently waits for. */
    static List<WaitReason> deployment(
            Deployment deployment, Map<PathId, List<Instance>> instances, Map<PathId, List<WaitReason>> waiting) {
        List<WaitReason> reasons = new ArrayList<>();
        for (Action action : deployment.current()) {
            RunSpec app = deployment.after().get(action.app());
            List<Instance> present = instances.getOrDefault(action.app(), List.of());
            if (action.type() == ActionType.StopApplication) {
                reasons.add(new WaitReason(
                        WaitCode.INSTANCES_ENDING, action.app() + ": waiting for " + present.size() + " tasks to end"));
            } else if (app != null && action.type() != ActionType.StartApplication) {
                reasons.add(new WaitReason(WaitCode.INSTANCES_STARTING, action.app() + ": " + describe(app, present)));
                waiting.getOrDefault(action.app(), List.of()).forEach(why -> reasons.add(after(action.app(), why)));
            }
        }
        return reasons;
    }

    private static String describe(RunSpec app, List<Instance> present) {
        int serving = 0;
        int leaving = 0;
        int old = 0;
        int unhealthy = 0;
        int paused = 0;
        List<String> unready = new ArrayList<>();
        Map<Condition, Integer> others = new TreeMap<>();
        for (Instance instance : present) {
            if (!instance.goal().stays() || instance.isToBeKilled()) {
                leaving++;
            } else if (instance.isPaused()) {
                paused++;
            } else if (!instance.configVersion().equals(app.versionInfo().lastConfigChangeAt())) {
                old++;
            } else if (instance.hasEnded() || Serving.isServing(app, instance)) {
                serving++;
            } else if (Serving.isHealthy(app, instance)) {
                unready.add(Objects.requireNonNull(instance.placed().checks().readiness())
                        .words());
            } else if (instance.condition() == Condition.RUNNING) {
                unhealthy++;
            } else {
                others.merge(instance.condition(), 1, Integer::sum);
            }
        }
        List<String> parts = new ArrayList<>();
        parts.add(serving + " of " + ScaleRules.wanted(app, present) + " instances serve");
        add(
                parts,
                unhealthy,
                "runs but does not pass its health check yet",
                "run but do not pass their health check yet");
        if (!unready.isEmpty()) {
            String check = " readiness check yet (" + unready.get(0) + ")";
            add(parts, unready.size(), "runs but does not pass its" + check, "run but do not pass their" + check);
        }
        others.forEach((condition, count) -> add(parts, count, condition));
        if (ServiceLabels.isUpdatedByPlan(app)) {
            String until = " an older version until the service's plan 'update' restarts ";
            add(parts, old, "runs" + until + "it", "run" + until + "them");
        } else {
            add(parts, old, "runs an older version", "run an older version");
        }
        add(parts, paused, "is paused until somebody resumes it", "are paused until somebody resumes them");
        add(parts, leaving, "is ending", "are ending");
        return String.join(", ", parts);
    }

    private static void add(List<String> parts, int count, Condition condition) {
        switch (condition) {
            case SCHEDULED -> add(parts, count, "waits to be launched", "wait to be launched");
            case PROVISIONED, STAGING -> add(parts, count, "is being launched", "are being launched");
            case STARTING -> add(parts, count, "is starting", "are starting");
            default -> add(parts, count, "is " + condition.text(), "are " + condition.text());
        }
    }

    private static void add(List<String> parts, int count, String one, String several) {
        if (count > 0) {
            parts.add(count + " " + (count == 1 ? one : several));
        }
    }

    private static String seconds(Duration duration) {
        return (duration.toMillis() + 999) / 1000 + " s";
    }
}
