package io.slipway.placement;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Pools;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Places many instances on many offers: a pure function. An index proposes the best offer for the strategy; {@link
 * Matcher} then checks it and determines the resources to use. Offers only shrink while a plan is made, so one that
 * does not fit is never checked again.
 *
 * <p>Offers with nearly equal free CPUs are in the same bucket, of which only the first {@value #LOOKED_AT} are
 * compared.
 */
public final class Placement {
    private static final int LOOKED_AT = 64;

    private final PlacementInput input;
    private final int offers;
    private final List<Resources> left = new ArrayList<>();
    private final int[] tasks;
    private final Bits used;
    private final Bits unused;
    private final Bits offered;
    private final boolean allOffered;
    private final Pools pools;
    private final Allowances allowances = new Allowances();
    private final Map<AgentId, int[]> byAgent = new HashMap<>();
    private final Map<String, ConstraintColumn> columns = new HashMap<>();
    private final Map<AcceptedRoles, FreeIndex> indexes = new HashMap<>();
    private final Map<Alike, Known> known = new HashMap<>();
    private final Map<String, Optional<Bits>> withJava = new HashMap<>();
    private final Map<PathId, App> apps = new HashMap<>();
    private final Map<PathId, PendingInstance> failed = new HashMap<>();

    /** The indexes of the instances for which ports are kept. */
    private final Map<PathId, Set<Integer>> withKeptPorts = new HashMap<>();

    /**
     * What is known about the offers for one {@link Shape}.
     *
     * @param allowed offers that satisfy the constraints on the node only
     * @param feasible those of them that have not been ruled out
     */
    private record Known(Bits allowed, Bits feasible) {}

    /** @param team empty unless pools restrict the apps */
    private record Alike(Shape shape, Optional<String> team) {}

    private record App(Requirements requirements, Spread spread, Known known, FreeIndex index, long[] scalars) {}

    private Placement(PlacementInput input) {
        this.input = input;
        this.offers = input.offers().size();
        this.tasks = new int[offers];
        this.used = new Bits(offers);
        this.unused = Bits.full(offers);
        this.offered = new Bits(offers);
        this.pools = offers == 0 ? Pools.NONE : input.offers().get(0).round().pools();
        this.allOffered = input.offers().stream().allMatch(OfferCapacity::offered);
        input.kept().values().stream()
                .flatMap(List::stream)
                .forEach(kept -> withKeptPorts
                        .computeIfAbsent(kept.app(), any -> new HashSet<>())
                        .add(kept.index()));
        for (int offer = 0; offer < offers; offer++) {
            left.add(input.offers().get(offer).free());
            offered.set(offer, input.offers().get(offer).offered());
            int number = offer;
            byAgent.merge(input.offers().get(offer).node().agentId(), new int[] {offer}, (some, one) -> {
                int[] more = Arrays.copyOf(some, some.length + 1);
                more[some.length] = number;
                return more;
            });
        }
    }

    /** The pending instances, requested one by one: the queue is not read further than there are resources. */
    public interface WorkQueue {
        /** The next instance; null if there is none. */
        @Nullable
        PendingInstance next();

        /** No offer fits the last instance, nor any other of its app, except those that return to their data. */
        void refused();
    }

    /**
     * Places the pending instances in order. Once no offer fits an app, its other instances are skipped, except those
     * that return to their data.
     */
    public static Plan plan(PlacementInput input, List<PendingInstance> pending) {
        Iterator<PendingInstance> each = pending.iterator();
        return plan(input, new WorkQueue() {
            @Override
            public @Nullable PendingInstance next() {
                return each.hasNext() ? each.next() : null;
            }

            @Override
            public void refused() {
                // other instances of the app are skipped
            }
        });
    }

    /** The same as {@link #plan(PlacementInput, List)}; instances are numbered from 0 in the order of the queue. */
    public static Plan plan(PlacementInput input, WorkQueue pending) {
        Placement placement = new Placement(input);
        List<Plan.Assignment> assignments = new ArrayList<>();
        int number = 0;
        for (PendingInstance one = pending.next(); one != null; one = pending.next()) {
            Plan.Assignment assignment = placement.assign(one, number++);
            if (assignment != null) {
                assignments.add(assignment);
            } else if (one.dataLocation() == null) {
                pending.refused();
            }
        }
        return new Plan(assignments, placement.failures());
    }

    private Plan.@Nullable Assignment assign(PendingInstance pending, int number) {
        PathId id = pending.requirements().app();
        PendingInstance before = failed.get(id);
        if (pending.dataLocation() == null && before != null && before.dataLocation() == null) {
            return null; // no offer fits another instance of the app
        }
        App app = apps.computeIfAbsent(id, unused -> open(pending.requirements()));
        Plan.Assignment assignment = pending.dataLocation() == null
                ? preferInstalledJava(seenBy(app, pending), pending, number)
                : atData(app, pending, number);
        if (assignment == null) {
            if (before == null || before.dataLocation() != null) {
                failed.put(id, pending);
            }
            return null;
        }
        take(app, assignment);
        return assignment;
    }

    /** An agent that has to fetch the app's Java comes second: it may be unable to reach its source. */
    private Plan.@Nullable Assignment preferInstalledJava(App app, PendingInstance pending, int number) {
        String label = app.requirements.jdkLabel();
        Optional<Bits> preferred = label == null
                ? Optional.empty()
                : withJava.computeIfAbsent(label, unused -> JdkVersions.preferred(label, input.offers()));
        if (preferred.isPresent()) {
            Known installed = new Known(app.known.allowed, Bits.full(offers));
            installed.feasible.retain(app.known.feasible);
            installed.feasible.retain(preferred.get());
            Plan.Assignment assignment =
                    anywhere(new App(app.requirements, app.spread, installed, app.index, app.scalars), pending, number);
            if (assignment != null) {
                return assignment;
            }
        }
        return anywhere(app, pending, number);
    }

    private App open(Requirements requirements) {
        FreeIndex index =
                indexes.computeIfAbsent(requirements.roles(), roles -> new FreeIndex(roles, input.offers(), left));
        List<Node> placed = input.placed().getOrDefault(requirements.app(), List.of());
        Spread spread = new Spread(requirements, placed, offers, byAgent, this::column);
        if (spreads(requirements)
                && requirements.instances() > 1
                && column(Constraints.ANY_ZONE).values().size() > 1) {
            spread.overZones(placed.stream().map(this::asOffered).toList(), this::column);
        }
        Known rough = known.computeIfAbsent(alike(requirements), this::known);
        Resources indexed = requirements.scalarsWithout(volume -> volume.type() != Volume.DiskType.ROOT);
        return new App(requirements, spread, rough, index, FreeIndex.scalars(indexed));
    }

    private boolean spreads(Requirements requirements) {
        return input.strategy() == Strategy.SPREAD || requirements.keepsData();
    }

    /** An agent may have got its zone after an instance started there. */
    private Node asOffered(Node node) {
        int[] there = byAgent.get(node.agentId());
        return there == null ? node : input.offers().get(there[0]).node();
    }

    /** An offer that was ruled out for others can fit an instance for which ports are kept. */
    private App seenBy(App app, PendingInstance pending) {
        return withKeptPorts.getOrDefault(app.requirements.app(), Set.of()).contains(pending.index())
                ? new App(app.requirements, app.spread, known(alike(app.requirements)), app.index, app.scalars)
                : app;
    }

    private ConstraintColumn column(String name) {
        return columns.computeIfAbsent(name, unused -> new ConstraintColumn(name, input.offers()));
    }

    private Alike alike(Requirements wanted) {
        return new Alike(Shape.of(wanted), wanted.obeys(pools) ? Optional.of(wanted.team()) : Optional.empty());
    }

    private Known known(Alike apps) {
        Bits allowed = Bits.full(offers);
        apps.team().ifPresent(team -> {
            for (int offer = 0; offer < offers; offer++) {
                allowed.set(
                        offer,
                        pools.admits(team, input.offers().get(offer).node().attributes()));
            }
        });
        apps.shape().alone().forEach(constraint -> {
            ValueCounts nobody = new ValueCounts(constraint.field(), List.of());
            allowed.retain(column(constraint.field()).allowed(constraint, nobody, 1));
        });
        Bits feasible = Bits.full(offers);
        feasible.retain(allowed);
        return new Known(allowed, feasible);
    }

    private Plan.@Nullable Assignment atData(App app, PendingInstance pending, int number) {
        AgentId dataLocation = Objects.requireNonNull(pending.dataLocation()).agentId();
        for (int offer : byAgent.getOrDefault(dataLocation, new int[0])) {
            if (offered.contains(offer) && match(app, pending, offer) instanceof Match.Fit fit) {
                return new Plan.Assignment(number, offer, fit);
            }
        }
        return null;
    }

    private Plan.@Nullable Assignment anywhere(App app, PendingInstance pending, int number) {
        for (int offer = propose(app, pending); offer >= 0; offer = propose(app, pending)) {
            if (match(app, pending, offer) instanceof Match.Fit fit) {
                return new Plan.Assignment(number, offer, fit);
            }
            app.known.feasible.remove(offer);
        }
        return null;
    }

    private Match match(App app, PendingInstance pending, int offer) {
        return matcher(app, pending, offer).match();
    }

    private Matcher matcher(App app, PendingInstance pending, int offer) {
        OfferCapacity capacity = input.offers().get(offer);
        return new Matcher(
                pending.requirements(),
                pending.dataLocation(),
                capacity.with(usable(offer)),
                app.spread.valueCounts(),
                input.keptFromOthers(capacity.node().agentId(), pending),
                input.freePorts(capacity.node().agentId(), tasks[offer]));
    }

    /** What is left of an offer, as far as quotas allow it. */
    private Resources usable(int offer) {
        return allowances.cut(input.offers().get(offer).round(), left.get(offer));
    }

    private void take(App app, Plan.Assignment assignment) {
        int offer = assignment.offer();
        allowances.charge(input.offers().get(offer).round(), assignment.fit().resources());
        Resources rest = left.get(offer).minus(assignment.fit().resources());
        left.set(offer, rest);
        tasks[offer]++;
        used.add(offer);
        unused.remove(offer);
        indexes.values().forEach(index -> index.update(offer, rest));
        app.spread.add(input.offers().get(offer).node(), byAgent);
    }

    private Map<PathId, PlacementFailure> failures() {
        Map<PathId, PlacementFailure> refused = new HashMap<>();
        List<Resources> rest = IntStream.range(0, failed.isEmpty() ? 0 : offers)
                .mapToObj(this::usable)
                .toList();
        failed.forEach((id, pending) -> {
            App app = Objects.requireNonNull(apps.get(id));
            List<@Nullable RejectReason> rules = new ArrayList<>(offers);
            // It does not wait for nodes that have their instance, or that are not meant.
            boolean everyNode = app.requirements.constraints().contains(Constraints.OWN_AGENT);
            List<Bits> allowed = app.spread.allowed();
            for (int offer = 0; offer < offers; offer++) {
                rules.add(
                        isConcerned(app, offer) && (!everyNode || isAllowed(app, allowed, offer))
                                ? firstRule(app, pending, allowed, offer)
                                : null);
            }
            refused.put(id, new PlacementFailure(input, pending, app.spread.valueCounts(), rest, rules));
        });
        return refused;
    }

    private boolean isConcerned(App app, int offer) {
        OfferCapacity capacity = input.offers().get(offer);
        return app.requirements.roles().concerns(capacity.role(), capacity.free());
    }

    private static boolean isAllowed(App app, List<Bits> allowed, int offer) {
        for (Bits some : allowed) {
            if (!some.contains(offer)) {
                return false;
            }
        }
        return app.known.allowed.contains(offer);
    }

    /** The same as {@link Matcher#firstRule}, but uses the index where possible. */
    private @Nullable RejectReason firstRule(App app, PendingInstance pending, List<Bits> allowed, int offer) {
        Requirements requirements = app.requirements;
        if (!input.offers().get(offer).round().allowance().isAny()
                || requirements.image() != null
                || requirements.keepsData()
                || requirements.jdkLabel() != null
                || requirements.constraints().contains(Constraints.OWN_HOST)) {
            return matcher(app, pending, offer).firstRule();
        }
        if (app.index.isBare(offer)) {
            return RejectReason.UnfulfilledRole;
        }
        if (!isAllowed(app, allowed, offer)) {
            return RejectReason.UnfulfilledConstraint;
        }
        DataLocation dataLocation = pending.dataLocation();
        if (dataLocation != null
                && !dataLocation
                        .agentId()
                        .equals(input.offers().get(offer).node().agentId())) {
            return RejectReason.NoCorrespondingReservationFound;
        }
        RejectReason scalar = app.index.tooLittle(offer, app.scalars);
        if (scalar != null || requirements.ports().isEmpty()) {
            return scalar;
        }
        return matcher(app, pending, offer).firstRule();
    }

    /**
     * The best offer that has not been ruled out; -1 for none. An agent on which the instance has failed comes after
     * all others, and after those on which it failed earlier.
     */
    private int propose(App app, PendingInstance pending) {
        List<Bits> allowed = allOffered || (pending.patient() && spreads(app.requirements))
                ? app.spread.allowed()
                : and(app.spread.allowed(), offered);
        for (int avoided = pending.failedOn().size(); avoided > 0; avoided--) {
            Bits others = Bits.full(offers);
            pending.failedOn()
                    .subList(0, avoided)
                    .forEach(agent -> Arrays.stream(byAgent.getOrDefault(agent, new int[0]))
                            .forEach(others::remove));
            int offer = proposeRanked(app, 0, and(allowed, others));
            if (offer >= 0) {
                return offer;
            }
        }
        return proposeRanked(app, 0, allowed);
    }

    /** Follows the app's rankings from this one on, and then the strategy. */
    private int proposeRanked(App app, int ranking, List<Bits> allowed) {
        if (ranking == app.spread.rankings().size()) {
            return propose(app, allowed);
        }
        for (Bits tier : app.spread.rankings().get(ranking).tiers()) {
            int offer = proposeRanked(app, ranking + 1, and(allowed, tier));
            if (offer >= 0) {
                return offer;
            }
        }
        return -1;
    }

    private static List<Bits> and(List<Bits> some, Bits more) {
        List<Bits> all = new ArrayList<>(some);
        all.add(more);
        return all;
    }

    private int propose(App app, List<Bits> allowed) {
        if (!spreads(app.requirements)) {
            int offer = propose(app, used, allowed, true);
            return offer >= 0 ? offer : propose(app, unused, allowed, true);
        }
        for (int level = 0; level < app.spread.levels(); level++) {
            int offer = allOffered ? -1 : propose(app, app.spread.level(level), and(allowed, offered), false);
            offer = offer >= 0 ? offer : propose(app, app.spread.level(level), allowed, false);
            if (offer >= 0) {
                return offer;
            }
        }
        return -1;
    }

    private int propose(App app, Bits among, List<Bits> allowed, boolean tightest) {
        if (among.isEmpty()) {
            return -1;
        }
        FreeIndex index = app.index;
        int lowest = index.bucket(app.scalars[0]);
        int bucket = index.filled(tightest ? lowest : index.last(), tightest);
        while (bucket >= lowest) {
            int offer = best(app, index.bits(bucket), among, allowed, tightest);
            if (offer >= 0) {
                return offer;
            }
            bucket = tightest
                    ? bucket == index.last() ? -1 : index.filled(bucket + 1, true)
                    : index.filled(bucket - 1, false);
        }
        return -1;
    }

    private int best(App app, Bits bucket, Bits among, List<Bits> allowed, boolean tightest) {
        int best = -1;
        int looked = 0;
        for (int part = 0; part < bucket.summary.length; part++) {
            long rest = bucket.summary[part] & among.summary[part] & app.known.feasible.summary[part];
            for (; rest != 0; rest &= rest - 1) {
                int word = (part << 6) + Long.numberOfTrailingZeros(rest);
                long members = bucket.words[word] & among.words[word] & app.known.feasible.words[word];
                for (int i = 0; i < allowed.size(); i++) {
                    members &= allowed.get(i).words[word];
                }
                for (; members != 0; members &= members - 1) {
                    int offer = (word << 6) + Long.numberOfTrailingZeros(members);
                    if (!app.index.fits(offer, app.scalars)) {
                        app.known.feasible.remove(offer);
                        continue;
                    }
                    best = best < 0 || isBetter(app.index, offer, best, tightest) ? offer : best;
                    if (++looked == LOOKED_AT) {
                        return best;
                    }
                }
            }
        }
        return best;
    }

    private static boolean isBetter(FreeIndex index, int offer, int other, boolean tightest) {
        return tightest ? index.cpus(offer) < index.cpus(other) : index.cpus(offer) > index.cpus(other);
    }
}
