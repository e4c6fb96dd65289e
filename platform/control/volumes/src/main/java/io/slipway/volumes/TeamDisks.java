package io.slipway.volumes;

import io.slipway.access.disk.DiskQuotas;
import io.slipway.access.disk.DiskUse;
import io.slipway.access.teams.Teams;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** On the leader, measures the volumes of the teams that have a limit for disk, one team at a time. Thread-safe. */
public final class TeamDisks {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(10);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** Measuring many files is slow, so the pause after a round is so many times as long as the round. */
    private static final int RESTRAINT = 50;

    private final Teams teams;
    private final Master master;
    private final Scheduler scheduler;
    private final Map<String, Measured> byTeam = new ConcurrentHashMap<>();
    private volatile Map<String, Double> limits = Map.of();
    private volatile long dueNanos = Long.MIN_VALUE;

    /** In MiB: the volumes on record by their ids, and the sum of all other folders. */
    private record Measured(Map<String, Long> recorded, long others) {
        static final Measured NONE = new Measured(Map.of(), 0);
    }

    public TeamDisks(Teams teams, Master master, Scheduler scheduler) {
        this.teams = teams;
        this.master = master;
        this.scheduler = scheduler;
    }

    /** For the review of changes. */
    public DiskQuotas quotas() {
        return new DiskQuotas(teams::view, this::of);
    }

    /** Only the amounts are from the last round, so a volume counts from its creation until its removal. */
    public Optional<DiskUse> of(String team) {
        PathId path = PathId.ROOT.child(team);
        Measured last = byTeam.getOrDefault(team, Measured.NONE);
        return Optional.ofNullable(limits.get(team))
                .map(limit -> new DiskUse(
                        limit,
                        Stream.concat(
                                        scheduler.snapshot().volumes().stream()
                                                .filter(one -> one.app().isWithin(path))
                                                .map(one -> new DiskUse.Stored(
                                                        Stream.concat(
                                                                        one.names().stream(),
                                                                        Stream.of(DiskUse.key(
                                                                                one.app(), one.containerPath())))
                                                                .toList(),
                                                        one.lost()
                                                                ? 0
                                                                : last.recorded()
                                                                        .getOrDefault(one.persistenceId(), 0L))),
                                        Stream.of(new DiskUse.Stored(List.of(), last.others())))
                                .toList()));
    }

    /** Reads the limits from the master. If they have changed, the next round is due. */
    public CompletableFuture<Void> readLimits() {
        return master.quotas().thenAccept(quotas -> {
            Map<String, Double> found = new HashMap<>();
            quotas.forEach((role, quota) -> Optional.ofNullable(quota.limit(Resources.DISK))
                    .ifPresent(limit -> found.put(role, limit.amount())));
            if (!found.equals(limits) && dueNanos != Long.MAX_VALUE) {
                dueNanos = Long.MIN_VALUE;
            }
            limits = found;
            byTeam.keySet().retainAll(found.keySet());
        });
    }

    /** Called about once per second, by one thread. */
    public void tick(TeamVolumes volumes, Clock clock) {
        if (!teams.isCurrent() || teams.view().teams().isEmpty()) {
            limits = Map.of();
            return;
        }
        CompletableFuture<?> round = readLimits();
        long start = clock.nanoTime();
        if (start < dueNanos) {
            return;
        }
        dueNanos = Long.MAX_VALUE;
        for (String team : teams.view().teams().keySet()) {
            round = round.thenCompose(done -> limits.containsKey(team)
                    ? volumes.list(PathId.ROOT.child(team), true).thenAccept(found -> note(team, found))
                    : CompletableFuture.allOf());
        }
        var unused = round.whenComplete((done, notLeading) -> dueNanos = clock.nanoTime()
                + Math.max(PAUSE_MIN.toNanos(), Math.min(PAUSE_MAX.toNanos(), RESTRAINT * (clock.nanoTime() - start))));
    }

    /** A volume whose node does not answer keeps its last amount. */
    private void note(String team, List<TeamVolumes.Folder> folders) {
        Map<String, Long> before = byTeam.getOrDefault(team, Measured.NONE).recorded();
        Map<String, Long> recorded = new HashMap<>();
        long others = 0;
        for (TeamVolumes.Folder folder : folders) {
            long used = folder.usedBytes().map(bytes -> bytes >> 20).orElse(before.getOrDefault(folder.id(), 0L));
            if (folder.recorded()) {
                recorded.put(folder.id(), used);
            } else {
                others += used;
            }
        }
        byTeam.put(team, new Measured(recorded, others));
    }
}
