package io.slipway.scheduler.moves;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Spreads apps over zones and nodes again, one instance of an app at a time: on request, and slowly by itself for apps
 * that depend on one node or zone. Requests are kept in memory only. On the owner's loop.
 */
final class Rebalancer {
    private static final Duration SCAN = Duration.ofSeconds(10);

    /**
     * A scan takes longer in a larger cluster, so the next one comes a second later for so many apps times nodes.
     */
    private static final int SCANNED_PER_SECOND = 50_000;

    /** A lost spread is repaired without a request only after this time, because a node may fail again. */
    private static final Duration CALM = Duration.ofMinutes(1);

    /** The time between two moves that nobody has asked for. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    /** After a failure, an app is left alone for so long. The time doubles with each further one. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    private static final int DOUBLINGS_MAX = 8;
    private static final int REQUESTED_AT_ONCE = 8;

    private final Consumer<PathId> stoppedFirst;
    private final Map<PathId, Move> moves = new TreeMap<>();

    /** The apps to spread evenly, and whether a person has asked for it. */
    private final Map<PathId, Boolean> queue = new LinkedHashMap<>();

    private final Map<PathId, Setback> setbacks = new HashMap<>();

    /** The apps that are spread as on request as soon as they can be, until they are. */
    private final Set<PathId> owed = new HashSet<>();

    private Map<PathId, Long> lostSince = Map.of();
    private volatile Optional<List<AppSpread>> lost = Optional.empty();
    private long nextScanNanos = Long.MIN_VALUE;
    private long nextOwnMoveNanos = Long.MIN_VALUE;

    private record Setback(String cause, int count, long untilNanos) {}

    /** @param stoppedFirst gets each app of which an instance stops to make room for its replacement */
    Rebalancer(Consumer<PathId> stoppedFirst) {
        this.stoppedFirst = stoppedFirst;
    }

    boolean isDue(long nowNanos) {
        return !queue.isEmpty() || nowNanos >= nextScanNanos;
    }

    /** The move for which an app has one instance more. */
    Optional<Move> overlap(PathId app) {
        return Optional.ofNullable(moves.get(app)).filter(move -> move.startsFirst);
    }

    /** See {@link Moves#lost}. */
    Optional<List<AppSpread>> lost() {
        return lost;
    }

    /** Takes the next steps, and returns the apps whose number of instances they change. */
    Set<PathId> step(DecisionBuilder builder, Survey survey, long nowNanos) {
        if (nowNanos >= nextScanNanos) {
            scan(survey, nowNanos);
        }
        Set<PathId> changed = new TreeSet<>();
        for (PathId id : List.copyOf(queue.keySet())) {
            Move move = moves.get(id);
            if (move == null
                    ? begin(builder, survey, id, nowNanos)
                    : end(id, move.advance(builder, survey, nowNanos), nowNanos)) {
                changed.add(id);
            }
        }
        return changed;
    }

    private boolean begin(DecisionBuilder builder, Survey survey, PathId id, long nowNanos) {
        boolean requested = queue.getOrDefault(id, false);
        // Apps of one role may count on the same rest of its quota, which only a launch takes.
        boolean turn = requested
                ? moves.size() < REQUESTED_AT_ONCE
                        && moves.values().stream().allMatch(move -> move.isLaunched(survey.core()))
                : moves.isEmpty() && nowNanos >= nextOwnMoveNanos;
        if (!turn || survey.core().instances().counts(id).ending() > 0) {
            return false;
        }
        Optional<SpreadCheck> check = SpreadCheck.of(survey, id)
                .filter(any -> requested || survey.core().rebalances());
        Optional<SpreadCheck.Proposal> proposal = check.flatMap(one -> one.propose(requested));
        if (proposal.filter(one -> !one.startsFirst()).isPresent()
                && (builder.size() > 0 || holdsQuota(survey.core()))) {
            return false;
        }
        if (proposal.map(SpreadCheck.Proposal::source).isEmpty()) {
            queue.remove(id);
            return false;
        }
        Move move = new Move(
                survey.core(), proposal.orElseThrow(), check.orElseThrow().distribution(), nowNanos);
        if (!move.startsFirst) {
            builder.restart(move.source, Move.REASON);
            stoppedFirst.accept(id);
        }
        moves.put(id, move);
        return true;
    }

    /** Whether moves use further instances, whose room they will give back. */
    private boolean holdsQuota(SchedulerCore core) {
        return !moves.isEmpty()
                || queue.keySet().stream()
                        .anyMatch(app -> core.instances().counts(app).ending() > 0);
    }

    private boolean end(PathId id, Move.Progress progress, long nowNanos) {
        if (!progress.ended()) {
            return false;
        }
        moves.remove(id);
        nextOwnMoveNanos = nowNanos + PAUSE.toNanos();
        Setback earlier = setbacks.remove(id);
        if (!progress.failure().isEmpty()) {
            int count = earlier == null ? 0 : Math.min(earlier.count + 1, DOUBLINGS_MAX);
            setbacks.put(id, new Setback(progress.failure(), count, nowNanos + (RETRY.toNanos() << count)));
            queue.remove(id);
        }
        return true;
    }

    private void scan(Survey survey, long nowNanos) {
        List<PathId> apps = apps(survey, PathId.ROOT).toList();
        List<AppSpread> found = new ArrayList<>();
        Map<PathId, Long> since = new HashMap<>();
        setbacks.keySet().removeIf(id -> survey.core().runSpec(id).isEmpty());
        owed.removeIf(id -> survey.core().runSpec(id).isEmpty()
                || SpreadCheck.of(survey, id).filter(SpreadCheck::isSpread).isPresent());
        for (PathId id : apps) {
            SpreadCheck.of(survey, id)
                    .filter(check -> check.singlePlace().isPresent())
                    .flatMap(check -> describe(id, check, nowNanos))
                    .filter(one -> !one.onlyIn().isEmpty() && one.state() != AppSpread.State.FIXED)
                    .ifPresent(one -> {
                        found.add(one);
                        long begin = lostSince.getOrDefault(id, nowNanos);
                        since.put(id, begin);
                        if (owed.contains(id) && one.state() == AppSpread.State.UNEVEN) {
                            queue.put(id, true);
                        } else if (survey.core().rebalances()
                                && one.state() == AppSpread.State.UNEVEN
                                && nowNanos - begin >= CALM.toNanos()) {
                            queue.putIfAbsent(id, false);
                        }
                    });
        }
        lostSince = since;
        lost = Optional.of(List.copyOf(found));
        nextScanNanos = nowNanos
                + SCAN.plusSeconds((long) apps.size() * survey.room().nodes().size() / SCANNED_PER_SECOND)
                        .toNanos();
    }

    private static Stream<PathId> apps(Survey survey, PathId path) {
        return survey.core().instances().byApp().entrySet().stream()
                .filter(app -> app.getValue().size() > 1 && app.getKey().isWithin(path))
                .map(Map.Entry::getKey);
    }

    private Optional<AppSpread> describe(PathId id, SpreadCheck check, long nowNanos) {
        Setback setback = setbacks.get(id);
        return check.propose(true)
                .map(SpreadCheck.Proposal::spread)
                .map(one -> setback != null && nowNanos < setback.untilNanos && one.state() != AppSpread.State.FIXED
                        ? one.in(AppSpread.State.BLOCKED, setback.cause)
                        : one);
    }

    /** See {@link Moves#spreadOnce}. */
    void spreadOnce(List<PathId> apps) {
        owed.addAll(apps);
    }

    /** Asks to spread all apps at or below a path evenly, also those for which that has failed. */
    void request(Survey survey, PathId path, long nowNanos) {
        setbacks.keySet().removeIf(id -> id.isWithin(path));
        report(survey, path, nowNanos).stream()
                .filter(one -> one.state() != AppSpread.State.FIXED)
                .forEach(one -> queue.put(PathId.absolute(one.id()), true));
    }

    /** The apps at or below a path that are not spread evenly, or still being moved. */
    List<AppSpread> report(Survey survey, PathId path, long nowNanos) {
        return apps(survey, path)
                .flatMap(id -> {
                    Move move = moves.get(id);
                    if (move != null) {
                        return Stream.of(move.spread.in(
                                AppSpread.State.MOVING,
                                "an instance moves away from "
                                        + move.source.placed().hostname()));
                    }
                    return SpreadCheck.of(survey, id)
                            .flatMap(check -> queue.containsKey(id)
                                    ? Optional.of(
                                            check.spread("", AppSpread.State.MOVING, "it waits for other moves to end"))
                                    : describe(id, check, nowNanos))
                            .stream();
                })
                .toList();
    }
}
