package io.slipway.alerts;

import io.slipway.alerts.message.Message;
import io.slipway.alerts.message.Origin;
import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.AlertRecord;
import io.slipway.alerts.state.AlertsCore;
import io.slipway.alerts.state.Outbox;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Silence;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The shell of {@link AlertsCore}: on the leader, it follows the list of problems and sends alerts. Thread-safe. */
public final class Alerts {
    /** All metrics, with their help texts. */
    public static final List<Meter> METERS = List.of(
            Meter.counter(
                    "alerts.requests", "Requests to receivers of alerts: accepted or failed.", "receiver", "outcome"),
            Meter.gauge("alerts.waiting", "Alerts that a receiver has not accepted yet.", "receiver"),
            Meter.gauge("alerts.silenced", "1 for each problem that a silence covers.", "id"));

    private static final Duration TICK = Duration.ofSeconds(1);

    /** With an older list of problems, heartbeats stop. */
    private static final Duration STALE = Duration.ofMinutes(1);

    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-alerts", "Slipway Alerts", "Sends problems and their end to receivers");

    private final ComponentContext context;
    private final Supplier<Optional<ProblemList>> problems;
    private final Sender sender;
    private final Origin origin;
    private final AlertsCore core = new AlertsCore();
    private final Shell<AlertsCore, AlertRecord, Runnable> shell;
    private final Map<String, Pace> paces = new HashMap<>();
    private EventLoop.@Nullable Timer timer;
    private Instant observed = Instant.MIN;
    private volatile State published = State.NONE;
    private volatile String logFailure = "";

    /** Receivers and silences at one moment. */
    public record State(List<Outbox> outboxes, List<Silence> silences) {
        static final State NONE = new State(List.of(), List.of());
    }

    /**
     * Joins the log, which must not have been started.
     *
     * @param context can be shared with other components
     * @param problems empty while they are not known
     */
    public Alerts(
            ComponentContext context,
            ReplicatedLog log,
            Supplier<Optional<ProblemList>> problems,
            Sender sender,
            Origin origin) {
        this.context = context;
        this.problems = problems;
        this.sender = sender;
        this.origin = origin;
        this.shell = new Shell<>(context.loop(), log, "alerts", core, Runnable::run, new Role());
        context.metrics().declare(METERS);
        context.metrics()
                .gauges(
                        "alerts.waiting",
                        () -> published.outboxes().stream()
                                .map(outbox -> Metrics.Sample.of(
                                        outbox.waiting().size(),
                                        "receiver",
                                        outbox.receiver().name()))
                                .toList());
        context.metrics()
                .gauges(
                        "alerts.silenced",
                        () -> problems().stream()
                                .filter(problem ->
                                        published.silences().stream().anyMatch(silence -> silence.covers(problem)))
                                .map(problem -> Metrics.Sample.of(1, "id", problem.id()))
                                .toList());
    }

    /** A failing receiver is a problem, but no fault of this master. */
    public UnitHealth health() {
        List<Outbox> outboxes = published.outboxes();
        Instant now = context.clock().now();
        return UNIT.unless(logFailure, outboxes.isEmpty() ? "stands by" : "receivers: " + outboxes.size())
                .withProblems(outboxes.stream()
                        .flatMap(outbox -> outbox.problem(now).stream())
                        .toList());
    }

    /** The present problems, as far as they are known. */
    public List<Problem> problems() {
        return problems.get().map(ProblemList::problems).orElse(List.of());
    }

    /** Fails like {@link Shell#submit}. */
    public CompletableFuture<State> state() {
        return shell.submit((state, now) -> Decision.reply(new State(state.outboxes(), state.silences())));
    }

    /** Records a change of a receiver or a silence. Fails like {@link Shell#submit}. */
    public CompletableFuture<?> change(BiFunction<AlertsCore, Instant, AlertRecord> change) {
        return shell.submit((state, now) -> decision(List.of(change.apply(state, now))));
    }

    /** See {@link AlertsCore#forgetTeam}. Fails like {@link Shell#submit}. */
    public CompletableFuture<?> forgetTeam(String team) {
        return shell.submit((state, now) -> decision(state.forgetTeam(team)));
    }

    /** Sends a test at once, beside the alerts that wait. Its result counts like that of any request. */
    public CompletableFuture<Sender.Result> test(String name, UnaryOperator<Receiver> authorized) {
        return shell.<Message>submit((state, now) ->
                        Decision.reply(Message.test(origin, authorized.apply(state.receiver(name)), now)))
                .thenCompose(message -> sender.send(message)
                        .thenCompose(result -> shell.submit((state, now) ->
                                new Decision<>(outcome(message.receiver(), 0, result), List.of(), result))));
    }

    private Decision<AlertRecord, Runnable, Boolean> decision(List<AlertRecord> records) {
        return new Decision<>(
                records,
                records.stream()
                        .flatMap(record -> AlertEvents.of(record, core, context.events()).stream())
                        .toList(),
                true);
    }

    /** It only fails when leadership ends, and then the next leader decides the same. */
    private void write(List<AlertRecord> records) {
        var unused = shell.submitNow((state, now) -> decision(records));
    }

    private void tick() {
        Instant now = context.clock().now();
        write(core.expire(now));
        Optional<ProblemList> list = problems.get().map(ProblemList::stored);
        if (list.isPresent()
                && !list.get().at().equals(observed)
                && !core.outboxes().isEmpty()) {
            observed = list.get().at();
            write(core.observe(list.get(), now));
        }
        published = new State(core.outboxes(), core.silences());
        paces.keySet().removeIf(name -> core.outbox(name).isEmpty());
        boolean watching =
                list.filter(known -> known.at().plus(STALE).isAfter(now)).isPresent();
        long nanos = context.clock().nanoTime();
        for (Outbox outbox : core.outboxes()) {
            Pace pace = paces.computeIfAbsent(
                    outbox.receiver().name(), name -> new Pace(outbox.receiver(), context.ids(), nanos));
            pace.begin(outbox, watching, nanos).ifPresent(batch -> send(outbox, batch, pace));
        }
    }

    /** Waits until the alerts are durable: otherwise the next leader might not know that it owes their end. */
    private void send(Outbox outbox, List<Alert> batch, Pace pace) {
        Receiver receiver = outbox.receiver();
        List<Alert> alerts = new ArrayList<>(batch);
        if (receiver.type() == Receiver.Type.ALERTMANAGER) {
            alerts.addAll(outbox.open().values());
        }
        long upTo = batch.isEmpty() ? 0 : batch.get(batch.size() - 1).number();
        var unused = shell.<Message>submitNow(
                        (state, now) -> Decision.reply(new Message(origin, receiver, alerts, now)))
                .thenCompose(sender::send)
                // A timer, because a full mailbox would drop the result and leave the receiver busy.
                .thenApply(result -> context.loop().schedule(Duration.ZERO, () -> ended(receiver, upTo, pace, result)));
    }

    private void ended(Receiver receiver, long upTo, Pace pace, Sender.Result result) {
        context.metrics()
                .count(
                        "alerts.requests",
                        "receiver",
                        receiver.name(),
                        "outcome",
                        result.isAccepted() ? "accepted" : "failed");
        if (pace.equals(paces.get(receiver.name()))) {
            pace.end(result, context.clock().nanoTime());
            write(outcome(receiver, upTo, result));
        }
    }

    private List<AlertRecord> outcome(Receiver receiver, long upTo, Sender.Result result) {
        return result.isAccepted()
                ? core.accepted(receiver, upTo)
                : core.failed(receiver, result.reason(), context.clock().now());
    }

    private final class Role implements Shell.LeadershipListener<AlertsCore> {
        @Override
        public void leading(AlertsCore state) {
            following();
            published = new State(state.outboxes(), state.silences());
            timer = context.loop().every(TICK, Alerts.this::tick);
        }

        @Override
        public void following() {
            published = State.NONE;
            observed = Instant.MIN;
            paces.clear();
            if (timer != null) {
                timer.cancel();
            }
        }

        @Override
        public void failed(LogException cause) {
            following();
            logFailure = "its log failed: " + cause.getMessage();
        }
    }
}
