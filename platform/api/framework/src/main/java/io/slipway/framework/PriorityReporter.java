package io.slipway.framework;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the master informed of what waits with a priority, and of what may be preempted. It does nothing until its
 * owner reports a change. On the owner's loop.
 */
public final class PriorityReporter {
    /** Collects changes, and lets offers of free resources arrive first. */
    private static final Duration DELAY = Duration.ofMillis(100);

    /** How often the agents are read again while demands depend on them. */
    private static final Duration FLEET_INTERVAL = Duration.ofSeconds(3);

    private final EventLoop loop;
    private final SchedulerGateway gateway;
    private final Source source;
    private final Consumer<Call> master;
    private Call.Waiting waiting = Call.Waiting.NONE;
    private Call.PreemptionTerms terms = Call.PreemptionTerms.NONE;
    private Optional<Fleet> fleet = Optional.empty();
    private boolean fleetWanted;
    private boolean fleetFollowed;
    private boolean subscribed;
    private boolean pending;
    private volatile Map<String, String> reasons = Map.of();

    /** The present state of the framework. */
    public interface Source {
        /** @param fleet is empty at first; the question is repeated when it is known */
        Call.Waiting waiting(Supplier<Optional<Fleet>> fleet);

        /** By default every task with a priority may go. */
        default Call.PreemptionTerms terms() {
            return Call.PreemptionTerms.NONE;
        }
    }

    /** @param master must send each call after the launches that were decided before it */
    public PriorityReporter(EventLoop loop, SchedulerGateway gateway, Source source, Consumer<Call> master) {
        this.loop = loop;
        this.gateway = gateway;
        this.source = source;
        this.master = master;
    }

    /** A subscription has begun or ended. The master knows nothing of the one before. */
    public void subscribed(boolean now) {
        subscribed = now;
        waiting = Call.Waiting.NONE;
        terms = Call.PreemptionTerms.NONE;
        reasons = Map.of();
        fleet = Optional.empty();
    }

    /** Reports soon if the change is about work with a priority, or such work waits. */
    public void changed(boolean withPriority) {
        if (subscribed && !pending && (withPriority || !waiting.demands().isEmpty())) {
            pending = true;
            EventLoop.Timer unused = loop.schedule(DELAY, this::report);
        }
    }

    /** The master has said why demands wait. */
    public void explained(Event.WaitingExplained event) {
        reasons = event.reasons();
    }

    /** The master's sentences, by workload. Any thread. */
    public Map<String, String> reasons() {
        return reasons;
    }

    /** Equal demands are sent again, because the master has subtracted the launches in between. */
    private void report() {
        pending = false;
        fleetWanted = false;
        if (!subscribed) {
            return;
        }
        Call.PreemptionTerms latest = source.terms();
        if (!latest.equals(terms)) {
            terms = latest;
            master.accept(latest);
        }
        boolean waited = !waiting.demands().isEmpty();
        waiting = source.waiting(() -> {
            fleetWanted = true;
            return fleet;
        });
        if (waited || !waiting.demands().isEmpty()) {
            master.accept(waiting);
        }
        if (!fleetFollowed) {
            followFleet();
        }
    }

    private void followFleet() {
        fleetFollowed = subscribed && fleetWanted;
        if (!fleetFollowed) {
            fleet = Optional.empty();
            return;
        }
        EventLoop.Timer unused = loop.schedule(FLEET_INTERVAL, this::followFleet);
        gateway.fleet(answer -> loop.execute(() -> {
            fleet = Optional.of(answer);
            changed(true);
        }));
    }
}
