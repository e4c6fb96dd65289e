package io.slipway.services.run;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.events.EventLog;
import io.slipway.services.plan.LostNodes;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts the plan {@code replace} for nodes that are lost with their agents, if their service wants that. On the leader
 * and on its event loop; costs nothing while all instances of these services have endpoints.
 */
final class LostNodeWatch {
    private static final long PERIOD_NANOS = 5_000_000_000L;

    private final PlanEngine engine;
    private final EventLog events;
    private final EndpointFeed apps;
    private final Function<String, Optional<Instant>> lastStart;
    /** The apps whose lost nodes are replaced. */
    private final Set<PathId> watched = ConcurrentHashMap.newKeySet();

    private final Set<PathId> reading = new HashSet<>();
    /** What was found last, by app and instance. */
    private final Map<String, Map<Integer, String>> reasons = new HashMap<>();

    private Instant leadingSince = Instant.MAX;
    private long nextNanos;

    /** @param lastStart when a node of an app was last replaced */
    LostNodeWatch(
            PlanEngine engine, EventLog events, EndpointFeed apps, Function<String, Optional<Instant>> lastStart) {
        this.engine = engine;
        this.events = events;
        this.apps = apps;
        this.lastStart = lastStart;
        apps.subscribe(this::changed);
    }

    private void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after) {
        before.changesTo(after, (id, old, now) -> {
            if (old == null
                    || now == null
                    || !old.app().labels().equals(now.app().labels())) {
                if (wantsReplacement(id, now)) {
                    watched.add(id);
                } else {
                    watched.remove(id);
                }
            }
        });
    }

    private static boolean wantsReplacement(PathId id, @Nullable AppEndpoints app) {
        try {
            return app != null
                    && app.app() instanceof AppDefinition
                    && app.app().labels().containsKey(ServiceSpec.LABEL)
                    && ServiceSpec.of(id.toString(), app.app().labels()).lost().isOn();
        } catch (ServiceSpec.InvalidException e) {
            return false; // the commands of the service show the mistake
        }
    }

    /** This process leads from now on. */
    void begin(Instant now) {
        end();
        leadingSince = now;
    }

    /** This process no longer leads. */
    void end() {
        reading.clear();
        reasons.clear();
        leadingSince = Instant.MAX;
    }

    void tick(Instant now, long nanos) {
        if (nanos < nextNanos) {
            return;
        }
        nextNanos = nanos + PERIOD_NANOS;
        for (PathId id : watched) {
            AppEndpoints app = apps.apps().get(id);
            boolean complete =
                    app == null || app.endpoints().size() >= app.app().instances();
            if (complete) {
                reasons.remove(id.toString());
            } else if (reading.add(id)) {
                Instant began = leadingSince;
                engine.onLoop(engine.state(id.toString()), (state, failure) -> {
                    reading.remove(id);
                    if (failure == null && began.equals(leadingSince)) {
                        state.ifPresent(present -> check(present, now));
                    }
                });
            }
        }
    }

    private void check(ServiceState state, Instant now) {
        for (LostNodes.Finding finding : findings(state, now)) {
            if (finding.due()) {
                replace(state, finding.instance());
            } else {
                note(state, finding.instance(), finding.reason());
            }
        }
    }

    private List<LostNodes.Finding> findings(ServiceState state, Instant now) {
        ServiceSpec spec = ServiceSpec.forUpdate(state.app(), state.labels());
        return LostNodes.of(spec, state, leadingSince, lastStart.apply(state.app()), now);
    }

    /** Why the lost nodes of a service have not been replaced, by instance. */
    Map<Integer, String> reasons(ServiceState state, Instant now) {
        Map<Integer, String> all = new HashMap<>();
        Map<Integer, String> noted = reasons.getOrDefault(state.app(), Map.of());
        for (LostNodes.Finding finding : findings(state, now)) {
            all.put(
                    finding.instance(),
                    finding.due() ? noted.getOrDefault(finding.instance(), "it is replaced now") : finding.reason());
        }
        return all;
    }

    private void note(ServiceState state, int instance, String reason) {
        String before =
                reasons.computeIfAbsent(state.app(), app -> new HashMap<>()).put(instance, reason);
        if (!reason.equals(before)) {
            String node = ServiceSpec.forUpdate(state.app(), state.labels()).nodeName(instance);
            events.log("service-node-lost", "app", state.app(), "node", node, "reason", reason);
        }
    }

    /** The plan is refused unless another node says that the data has copies elsewhere. */
    private void replace(ServiceState state, int instance) {
        String node = ServiceSpec.forUpdate(state.app(), state.labels()).nodeName(instance);
        Map<String, String> parameters = Map.of(Planner.POD, node, Planner.ONLY_LOST, "true");
        Instant began = leadingSince;
        engine.onLoop(engine.start(state, ServiceSpec.REPLACE, parameters), (view, refusal) -> {
            if (began.equals(leadingSince)) {
                note(
                        state,
                        instance,
                        refusal == null
                                ? "its agent did not return, so the plan 'replace' gives up its data there"
                                : "it is not replaced: " + PlanEngine.message(refusal));
            }
        });
    }
}
