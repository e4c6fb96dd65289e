package io.slipway.master;

import io.slipway.allocator.Grant;
import io.slipway.allocator.Holder;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.offers.UsedOffers;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.OfferRound;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent.Pressure;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and rescinds offers, and launches tasks on accepted ones. */
final class Offering {
    /**
     * The shortest filter: without it, a framework that declines with a filter of zero would get the same offer again
     * at once, forever.
     */
    static final Duration REFUSE_MIN = Duration.ofMillis(100);

    /**
     * How long a framework that has never answered an offer keeps offers that others want, if {@code offerTimeout} is
     * not shorter.
     */
    static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

    /** A younger offer is probably being accepted, perhaps for ordinary tasks, which an estimate must not drop. */
    private static final Duration ANSWER_UNDER_WAY = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(Offering.class);
    private static final Duration REFUSE_MAX = Duration.ofDays(365);

    private final State state;
    private final TaskFlow taskFlow;
    private final Reservations reservations;
    private final UsedOffers used = new UsedOffers();
    private Consumer<AgentId> rescinded = agent -> {};

    Offering(State state, TaskFlow taskFlow) {
        this.state = state;
        this.taskFlow = taskFlow;
        this.reservations = new Reservations(state, this::rescind);
    }

    Reservations reservations() {
        return reservations;
    }

    /** Calls the listener before all offers of an agent are rescinded. */
    void onRescind(Consumer<AgentId> listener) {
        rescinded = listener;
    }

    /** Offers what was allocated. */
    void offer(List<Grant> grants, Moment moment) {
        if (grants.isEmpty()) {
            return;
        }
        Map<FrameworkId, List<Offer>> offers = new LinkedHashMap<>();
        for (OfferRounds.Round round : state.rounds.of(grants, moment)) {
            for (Grant grant : round.grants()) {
                Offer offer = offer(grant, null, round.terms());
                state.offers.add(new OpenOffer(offer, moment.now(), moment.nanos()));
                offers.computeIfAbsent(offer.frameworkId(), _ -> new ArrayList<>())
                        .add(offer);
            }
        }
        offers.forEach((id, list) -> {
            state.metrics.count("master.offers.sent", list.size());
            state.out.send(Objects.requireNonNull(state.frameworks.find(id)), new Event.Offers(list));
        });
    }

    /** Offers what was allocated for one task of a workload. */
    OfferId offerPromised(Grant grant, String workload, Moment moment) {
        Offer offer = offer(grant, workload, OfferRound.within(state.pools.present()));
        state.offers.add(new OpenOffer(offer, moment.now(), moment.nanos()));
        state.metrics.count("master.offers.sent");
        state.out.send(
                Objects.requireNonNull(state.frameworks.find(offer.frameworkId())), new Event.Offers(List.of(offer)));
        return offer.id();
    }

    private Offer offer(Grant grant, @Nullable String promisedTo, OfferRound round) {
        Agent agent = Objects.requireNonNull(state.agents.find(new AgentId(grant.agent())));
        return new Offer(
                state.newOfferId(),
                new FrameworkId(grant.holder().framework()),
                agent.id(),
                agent.info().hostname(),
                grant.holder().role(),
                grant.resources(),
                agent.attributes(),
                state.tasks.executors(new FrameworkId(grant.holder().framework()), agent.id()),
                state.maintenance.of(agent.info()),
                reservations.claimedVolumes(grant.holder().framework(), agent.id()),
                promisedTo,
                round);
    }

    /** Accepts offers: performs the operations, and frees the remaining resources. */
    void accept(Framework framework, Call.Accept accept, Moment moment) {
        framework.answered();
        List<TaskId> asked = tasks(accept).stream().map(TaskInfo::taskId).toList();
        if (used.isRepeated(framework.id(), accept.offerIds(), asked)) {
            LOG.info(
                    "ignoring a repeated call of framework {} that accepts offers {} for the same tasks",
                    framework,
                    accept.offerIds());
            state.metrics.count("master.calls.repeated");
            return;
        }
        List<OpenOffer> taken = take(framework, accept.offerIds());
        String problem = problem(accept.offerIds(), taken);
        if (problem != null) {
            state.metrics.count("master.offers.invalid");
            taken.forEach(this::release);
            for (TaskInfo task : tasks(accept)) {
                taskFlow.dropForInvalidOffers(framework, task, problem, moment);
            }
            for (Call.Operation operation : accept.operations()) {
                if (operation instanceof Conversion conversion) {
                    reservations.refuse(framework, conversion, null, problem);
                }
            }
            return;
        }
        used.add(framework.id(), accept.offerIds(), asked);
        state.metrics.count("master.offers.accepted", taken.size());
        Map<String, Resources> left = new LinkedHashMap<>();
        taken.forEach(open -> left.merge(open.offer().role(), open.offer().resources(), Resources::plus));
        Agent agent =
                Objects.requireNonNull(state.connected(taken.get(0).offer().agentId()));
        boolean launched = false;
        for (Call.Operation operation : accept.operations()) {
            if (operation instanceof Conversion conversion) {
                reservations.convert(framework, agent, conversion, left);
            } else if (operation instanceof Call.Operation.LaunchGroup group) {
                launched |= taskFlow.launchGroup(framework, agent, group.tasks(), left, moment);
            } else {
                launched |= taskFlow.launch(framework, agent, tasks(operation), left, moment);
            }
        }
        Offer first = taken.get(0).offer();
        boolean widened = !first.round().allowance().isAny();
        if (widened) {
            state.rounds.spent(first, left.getOrDefault(first.role(), Resources.EMPTY));
        }
        // What the quota leaves for the rest is only known after the other offers of the round.
        boolean again = widened || first.promisedTo() != null;
        giveBackRest(framework, agent, left, again ? new Filters(Duration.ZERO) : accept.filters(), launched, moment);
    }

    private void giveBackRest(
            Framework framework,
            Agent agent,
            Map<String, Resources> left,
            Filters filters,
            boolean launched,
            Moment moment) {
        Duration refuse = refusal(filters, launched);
        for (Map.Entry<String, Resources> rest : left.entrySet()) {
            giveBack(framework, agent.id(), rest.getKey(), rest.getValue(), refuse, moment);
            Holder holder = new Holder(framework.id().value(), rest.getKey());
            if (launched) {
                state.allocator.started(holder, agent.id().value(), moment.nanos());
            } else {
                state.allocator.declined(holder, agent.id().value(), rest.getValue(), moment.nanos());
            }
        }
    }

    /** Declines offers. */
    void decline(Framework framework, Call.Decline decline, Moment moment) {
        framework.answered();
        Duration refuse = refusal(decline.filters(), false);
        for (OpenOffer open : take(framework, decline.offerIds())) {
            state.metrics.count("master.offers.declined");
            Offer offer = open.offer();
            if (offer.promisedTo() != null) {
                release(open); // without a filter: its other workloads have not been asked
                continue;
            }
            Resources usable = state.rounds.usable(offer);
            release(open);
            refuse(open.holder(), offer.agentId(), usable, refuse, moment);
            state.allocator.declined(open.holder(), offer.agentId().value(), usable, moment.nanos());
        }
    }

    /** Updates whether an agent is offered. */
    void review(Agent agent) {
        String why = whyNotOffered(agent);
        if (why != null) {
            rescind(agent.id());
        }
        state.allocator.setAgentActive(agent.id().value(), why == null);
    }

    /** Why an agent is not offered; null if it is. */
    @Nullable
    String whyNotOffered(Agent agent) {
        String state = stateNotOffered(agent);
        return state == null ? null : "the agent " + state;
    }

    /** As {@link #whyNotOffered}, without the subject, such as {@code is not connected}. */
    @Nullable
    String stateNotOffered(Agent agent) {
        if (!agent.isConnected()) {
            return "is not connected";
        }
        Deactivation deactivation = state.deactivations.get(agent.id());
        if (deactivation != null) {
            return describe(deactivation);
        }
        if (state.maintenance.isDown(agent.info())) {
            return "is down for maintenance";
        }
        if (!agent.pressures().isEmpty()) {
            return agent.pressures().stream().map(Pressure::predicate).collect(Collectors.joining("; "));
        }
        return state.addressProblems.get(Agent.address(agent.info()));
    }

    /** The state of an agent that an operator deactivated or drains. */
    static String describe(Deactivation deactivation) {
        String what = deactivation.drain() == null ? "deactivated" : deactivation.drained() ? "drained" : "draining";
        return "is " + what + " by an operator";
    }

    /** Rescinds all offers of an agent's resources. */
    void rescind(AgentId agent) {
        rescinded.accept(agent);
        state.offers.takeOf(agent).forEach(this::rescind);
    }

    /** Rescinds a framework's offers for roles that it no longer has. */
    void rescindOtherThan(FrameworkId framework, Collection<String> roles) {
        List<Offer> others = state.offers.all().stream()
                .map(OpenOffer::offer)
                .filter(offer -> offer.frameworkId().equals(framework) && !roles.contains(offer.role()))
                .toList();
        others.forEach(this::rescind);
    }

    /** Rescinds an offer, if it is open. */
    void rescind(Offer offer) {
        OpenOffer open = state.offers.take(offer.id(), offer.frameworkId());
        if (open != null) {
            rescind(open);
        }
    }

    /** Drops the offers of a framework without an event, because it is not connected. */
    void drop(FrameworkId framework) {
        state.offers.takeOf(framework).forEach(this::release);
    }

    /** Rescinds offers that were not answered in time, and filters them so that other frameworks get them first. */
    void expire(Moment moment) {
        Duration limit = state.config.offerTimeout();
        Duration first = limit.compareTo(FIRST_ANSWER) < 0 ? limit : FIRST_ANSWER;
        for (OpenOffer open : state.offers.madeUntil(moment.nanos() - first.toNanos())) {
            Offer offer = open.offer();
            Duration held = Duration.ofNanos(moment.nanos() - open.madeNanos());
            if (held.compareTo(limit) >= 0 || (isSilent(offer.frameworkId()) && isWantedByOthers(open, moment))) {
                LOG.info(
                        "framework {} did not answer offer {} of agent {} for {} s; rescinding it",
                        offer.frameworkId(),
                        offer.id(),
                        offer.agentId(),
                        held.toSeconds());
                state.metrics.count("master.offers.timed.out");
                rescind(offer);
                refuse(open.holder(), offer.agentId(), offer.resources(), Filters.DEFAULT.refuse(), moment);
            }
        }
    }

    /** Rescinds offers of what an agent no longer lends. */
    void recallLoans(Moment moment) {
        for (OpenOffer open : state.offers.madeUntil(moment.nanos() - ANSWER_UNDER_WAY.toNanos())) {
            Offer offer = open.offer();
            if (Revocable.isIn(offer.resources())
                    && state.allocator.isOverdrawn(offer.agentId().value())) {
                rescind(offer);
            }
        }
    }

    private boolean isSilent(FrameworkId id) {
        Framework framework = state.frameworks.find(id);
        return framework != null && !framework.hasAnswered();
    }

    private boolean isWantedByOthers(OpenOffer open, Moment moment) {
        Offer offer = open.offer();
        return state.allocator.isWantedByOthers(
                open.holder(), offer.agentId().value(), offer.resources(), moment.nanos());
    }

    private void rescind(OpenOffer open) {
        state.metrics.count("master.offers.rescinded");
        release(open);
        Framework framework = state.frameworks.find(open.offer().frameworkId());
        if (framework != null) {
            state.out.send(framework, new Event.Rescind(open.offer().id()));
        }
    }

    private void release(OpenOffer open) {
        Offer offer = open.offer();
        state.allocator.release(open.holder(), offer.agentId().value(), offer.resources());
    }

    private void giveBack(
            Framework framework, AgentId agent, String role, Resources rest, Duration refuse, Moment moment) {
        Holder holder = new Holder(framework.id().value(), role);
        state.allocator.release(holder, agent.value(), rest);
        refuse(holder, agent, rest, refuse, moment);
    }

    private void refuse(Holder holder, AgentId agent, Resources rest, Duration refuse, Moment moment) {
        if (!refuse.isZero() && !rest.isEmpty()) {
            state.allocator.refuse(holder, agent.value(), rest, moment.nanos() + refuse.toNanos());
        }
    }

    private static Duration refusal(Filters filters, boolean launched) {
        Duration asked = filters.refuse().isNegative() ? Filters.DEFAULT.refuse() : filters.refuse();
        if (!launched && asked.compareTo(REFUSE_MIN) < 0) {
            return REFUSE_MIN;
        }
        return asked.compareTo(REFUSE_MAX) > 0 ? REFUSE_MAX : asked;
    }

    private List<OpenOffer> take(Framework framework, List<OfferId> ids) {
        List<OpenOffer> taken = new ArrayList<>();
        for (OfferId id : ids) {
            OpenOffer open = state.offers.take(id, framework.id());
            if (open != null) {
                taken.add(open);
            }
        }
        return taken;
    }

    private static @Nullable String problem(List<OfferId> asked, List<OpenOffer> taken) {
        if (asked.isEmpty()) {
            return "No offers specified";
        }
        if (taken.size() < asked.size()) {
            List<OfferId> valid = taken.stream().map(open -> open.offer().id()).toList();
            OfferId invalid =
                    asked.stream().filter(id -> !valid.contains(id)).findFirst().orElse(asked.get(0));
            return "Offer " + invalid + " is no longer valid";
        }
        long agents =
                taken.stream().map(open -> open.offer().agentId()).distinct().count();
        return agents > 1 ? "Aggregated offers must belong to one single agent, these are of " + agents : null;
    }

    private static List<TaskInfo> tasks(Call.Accept accept) {
        List<TaskInfo> tasks = new ArrayList<>();
        accept.operations().forEach(operation -> tasks.addAll(tasks(operation)));
        return tasks;
    }

    private static List<TaskInfo> tasks(Call.Operation operation) {
        if (operation instanceof Call.Operation.Launch launch) {
            return launch.tasks();
        }
        if (operation instanceof Call.Operation.LaunchGroup group) {
            return group.tasks();
        }
        return List.of();
    }
}
