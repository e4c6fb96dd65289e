package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.offers.OfferDemand;
import io.slipway.scheduler.offers.OfferRoles;
import io.slipway.scheduler.offers.OfferStats;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The launch queue: which apps have instances that wait to be launched, which of them are in back-off after failures,
 * and why offers were rejected. Kept in memory only, and empty after each change of leader. It also keeps the
 * {@link OfferDemand} up to date. On the engine's loop.
 */
public final class LaunchQueue {
    private final EventLoop loop;
    private final SchedulerCore core;
    private final OfferRoles roles;
    private final OfferDemand offerDemand;
    private final BooleanSupplier leading;
    private Consumer<Set<PathId>> listener = changed -> {};
    private final LaunchBackoff backoff = new LaunchBackoff();
    private final PlacementMemory memory;
    private final Set<PathId> apps = new TreeSet<>();
    private Map<PathId, OfferStats> stats = new TreeMap<>();

    /** @param leading whether this process leads */
    public LaunchQueue(
            EventLoop loop, SchedulerCore core, OfferRoles roles, OfferDemand offerDemand, BooleanSupplier leading) {
        this.loop = loop;
        this.core = core;
        this.roles = roles;
        this.offerDemand = offerDemand;
        this.leading = leading;
        this.memory = new PlacementMemory(loop.clock()::nanoTime);
        EventLoop.Timer unused = loop.every(OfferDemand.REPEAT, () -> demand(apps));
    }

    /** Calls the listener with the apps whose definitions, instances or back-off may have changed. */
    public void onChange(Consumer<Set<PathId>> changed) {
        listener = changed;
    }

    /** The scheduler has subscribed to the master. */
    public void subscribed() {
        offerDemand.begin();
    }

    /** Records whether instances of {@code app} wait to be launched. */
    public void note(PathId app, boolean waits) {
        roles.note(app, core.runSpec(app).orElse(null), waits);
        core.split(app).ifPresent(split -> roles.noteKept(split.old()));
        if (waits) {
            apps.add(app);
        } else {
            apps.remove(app);
            stats.remove(app);
            memory.placed(app);
        }
    }

    /** A task of {@code app} failed after running for {@code ran}: delays the next launch. */
    public void failed(RunSpec app, Duration ran) {
        Instant now = loop.clock().now();
        backoff.failed(app, ran, now);
        backoff.until(app, now).ifPresent(end -> {
            EventLoop.Timer unused = loop.schedule(Duration.between(now, end), () -> demand(Set.of(app.id())));
        });
    }

    /** Ends the back-off of {@code app}; returns false when none of its instances wait. */
    public boolean reset(PathId app) {
        backoff.reset(app);
        if (!apps.contains(app)) {
            return false;
        }
        demand(Set.of(app));
        return true;
    }

    /** Whether {@code app} is in back-off after failures. */
    public boolean isDelayed(RunSpec app) {
        return backoff.until(app, loop.clock().now()).isPresent();
    }

    /** Requests offers for the waiting apps among {@code changed}, and suppresses roles without waiting apps. */
    public void demand(Set<PathId> changed) {
        if (!leading.getAsBoolean()) {
            return;
        }
        listener.accept(changed);
        Set<String> usable = new TreeSet<>();
        for (PathId id : changed) {
            Set<String> some = roles.wantedBy(id);
            if (!usable.containsAll(some)
                    && core.runSpec(id).filter(app -> !isDelayed(app)).isPresent()) {
                usable.addAll(some);
            }
        }
        offerDemand.demand(usable);
    }

    /** The offer statistics of the waiting apps, with the reasons for rejections. */
    public Map<PathId, OfferStats> stats() {
        return stats;
    }

    /** Replaces the offer statistics. */
    public void stats(Map<PathId, OfferStats> latest) {
        stats = latest;
    }

    /** When the back-off of each app ends. */
    public Map<PathId, Instant> delayTimes() {
        Map<PathId, Instant> times = new HashMap<>();
        Instant now = loop.clock().now();
        for (PathId id : apps) {
            core.runSpec(id).flatMap(app -> backoff.until(app, now)).ifPresent(until -> times.put(id, until));
        }
        return times;
    }

    public PlacementMemory memory() {
        return memory;
    }
}
