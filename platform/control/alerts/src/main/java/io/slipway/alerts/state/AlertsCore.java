package io.slipway.alerts.state;

import io.slipway.http.HttpError;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The durable state of alerts. An alert is recorded before it is sent, and forgotten after the receiver has accepted
 * it, so a failover can only repeat it.
 *
 * <p>Alerts are the difference between the present problems and those that a receiver knows of. So whatever holds them
 * back, a silence or a full outbox, the receiver is up to date afterwards.
 */
public final class AlertsCore implements Core<AlertRecord> {
    /** For one receiver. */
    public static final int WAITING_MAX = 2_000;

    private static final int RECEIVERS_MAX = 200;
    private static final int SILENCES_PER_TEAM_MAX = 200;

    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the alerts", "v")
            .with("receiver", AlertRecord.ReceiverSet.class)
            .with("receiver-removed", AlertRecord.ReceiverRemoved.class)
            .with("silence", AlertRecord.SilenceSet.class)
            .with("silence-ended", AlertRecord.SilenceEnded.class)
            .with("queued", AlertRecord.Queued.class)
            .with("accepted", AlertRecord.Accepted.class)
            .with("failed", AlertRecord.Failed.class)
            .with("alerts", Snapshot.class);

    private record Snapshot(List<Outbox> outboxes, List<Silence> silences, long lastNumber) {}

    private final Map<String, Outbox> outboxes = new TreeMap<>();
    private final Map<String, Silence> silences = new TreeMap<>();
    private long lastNumber;

    /** Sorted by the names of their receivers. */
    public List<Outbox> outboxes() {
        return List.copyOf(outboxes.values());
    }

    public Optional<Outbox> outbox(String name) {
        return Optional.ofNullable(outboxes.get(name));
    }

    /** @throws HttpError if there is no such receiver */
    public Receiver receiver(String name) {
        return outbox(name)
                .map(Outbox::receiver)
                .orElseThrow(() ->
                        new HttpError(404, "there is no receiver '" + name + "'; 'slipway alert list' shows them"));
    }

    public List<Silence> silences() {
        return List.copyOf(silences.values());
    }

    public Optional<Silence> silence(String id) {
        return Optional.ofNullable(silences.get(id));
    }

    /** Adds a receiver. The same one can be added again, so that a client can repeat its request. */
    public AlertRecord add(Receiver receiver) {
        Outbox known = outboxes.get(receiver.name());
        if (known != null && !known.receiver().equals(receiver)) {
            throw new HttpError(
                    409, "the receiver '" + receiver.name() + "' exists; change it with 'slipway alert update'");
        }
        if (known == null && outboxes.size() >= RECEIVERS_MAX) {
            throw new HttpError(409, "there are " + RECEIVERS_MAX + " receivers already; remove one");
        }
        return new AlertRecord.ReceiverSet(receiver);
    }

    /** Sets a silence. Each team has its own limit, so that none can keep others from it. */
    public AlertRecord set(Silence silence) {
        String team = Route.team(silence.path());
        long others = silences.values().stream()
                .filter(one ->
                        !one.id().equals(silence.id()) && Route.team(one.path()).equals(team))
                .count();
        if (others >= SILENCES_PER_TEAM_MAX) {
            throw new HttpError(
                    409, "/" + team + " has " + others + " silences already; replace some by one for a path or a kind");
        }
        return new AlertRecord.SilenceSet(silence);
    }

    /** Ends a removed team's silences, and takes it out of all routes. A receiver that got nothing else is removed. */
    public List<AlertRecord> forgetTeam(String team) {
        List<AlertRecord> records = new ArrayList<>();
        for (Outbox outbox : outboxes.values()) {
            Receiver old = outbox.receiver();
            Route rest = new Route(
                    old.route().teams().stream()
                            .filter(one -> !one.equals(team))
                            .toList(),
                    old.route().fallback(),
                    old.route().severity());
            if (!rest.equals(old.route())) {
                records.add(
                        rest.teams().isEmpty() && !rest.fallback()
                                ? new AlertRecord.ReceiverRemoved(old.name())
                                : new AlertRecord.ReceiverSet(
                                        new Receiver(old.name(), old.type(), old.address(), rest, old.every())));
            }
        }
        silences.values().stream()
                .filter(one -> Route.team(one.path()).equals(team))
                .forEach(one -> records.add(new AlertRecord.SilenceEnded(one.id())));
        return records;
    }

    /** Ends the silences whose time is over. */
    public List<AlertRecord> expire(Instant now) {
        return silences.values().stream()
                .filter(silence -> !silence.until().isAfter(now))
                .<AlertRecord>map(silence -> new AlertRecord.SilenceEnded(silence.id()))
                .toList();
    }

    /** Queues what receivers do not know yet. A problem that is not in the list has ended. */
    public List<AlertRecord> observe(ProblemList list, Instant now) {
        List<Problem> problems = list.problems();
        Map<String, Instant> starts = new HashMap<>();
        problems.forEach(problem -> starts.put(problem.id(), problem.since()));
        List<Problem> audible = problems.stream().filter(this::isAudible).toList();
        Map<String, List<Problem>> causes = new HashMap<>();
        audible.forEach(problem -> causes.put(
                problem.id(),
                list.causesOf(problem).stream().filter(this::isAudible).toList()));
        List<Route> routes = outboxes.values().stream()
                .map(outbox -> outbox.receiver().route())
                .toList();
        List<AlertRecord> records = new ArrayList<>();
        long number = lastNumber;
        for (Outbox outbox : outboxes.values()) {
            Difference difference = new Difference(outbox, number, now);
            difference.addEnds(starts);
            difference.add(audible, causes, routes);
            List<Alert> alerts = difference.alerts();
            if (!alerts.isEmpty()) {
                records.add(new AlertRecord.Queued(outbox.receiver().name(), alerts));
                number += alerts.size();
            }
        }
        return records;
    }

    private boolean isAudible(Problem problem) {
        return silences.values().stream().noneMatch(silence -> silence.covers(problem));
    }

    /** A request to this receiver has succeeded; {@code upTo} is 0 if it had none of the waiting alerts. */
    public List<AlertRecord> accepted(Receiver receiver, long upTo) {
        return atSameAddress(receiver)
                .filter(outbox -> upTo > 0 || outbox.failure().isPresent())
                .<AlertRecord>map(outbox -> new AlertRecord.Accepted(receiver.name(), upTo))
                .toList();
    }

    /** A request to this receiver has failed. */
    public List<AlertRecord> failed(Receiver receiver, String reason, Instant now) {
        return atSameAddress(receiver)
                .map(Outbox::failure)
                .filter(before ->
                        before.filter(known -> known.reason().equals(reason)).isEmpty())
                .map(before ->
                        new Outbox.Failure(before.map(Outbox.Failure::since).orElse(now), reason))
                .<AlertRecord>map(failure -> new AlertRecord.Failed(receiver.name(), failure))
                .toList();
    }

    private Stream<Outbox> atSameAddress(Receiver receiver) {
        return outbox(receiver.name())
                .filter(outbox -> outbox.receiver().address().equals(receiver.address()))
                .stream();
    }

    @Override
    public void apply(AlertRecord record) {
        switch (record) {
            case AlertRecord.ReceiverSet set ->
                outboxes.merge(
                        set.receiver().name(),
                        new Outbox(set.receiver(), Map.of(), List.of(), Optional.empty()),
                        (old, empty) -> new Outbox(
                                set.receiver(),
                                old.open(),
                                old.waiting(),
                                old.failure()
                                        .filter(any -> old.receiver()
                                                .address()
                                                .equals(set.receiver().address()))));
            case AlertRecord.ReceiverRemoved removed -> outboxes.remove(removed.name());
            case AlertRecord.SilenceSet set -> silences.put(set.silence().id(), set.silence());
            case AlertRecord.SilenceEnded ended -> silences.remove(ended.id());
            case AlertRecord.Queued queued -> {
                outboxes.computeIfPresent(queued.receiver(), (name, old) -> old.queued(queued.alerts()));
                lastNumber += queued.alerts().size();
            }
            case AlertRecord.Accepted accepted ->
                outboxes.computeIfPresent(accepted.receiver(), (name, old) -> old.accepted(accepted.upTo()));
            case AlertRecord.Failed failed ->
                outboxes.computeIfPresent(
                        failed.receiver(),
                        (name, old) ->
                                new Outbox(old.receiver(), old.open(), old.waiting(), Optional.of(failed.failure())));
        }
    }

    @Override
    public byte[] encode(AlertRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public AlertRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, AlertRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        Snapshot all = new Snapshot(outboxes(), silences(), lastNumber);
        return () -> CODEC.encode(all);
    }

    @Override
    public void restore(byte[] snapshot) {
        Snapshot all =
                snapshot.length == 0 ? new Snapshot(List.of(), List.of(), 0) : CODEC.decode(snapshot, Snapshot.class);
        outboxes.clear();
        silences.clear();
        all.outboxes().forEach(outbox -> outboxes.put(outbox.receiver().name(), outbox));
        all.silences().forEach(silence -> silences.put(silence.id(), silence));
        lastNumber = all.lastNumber();
    }
}
