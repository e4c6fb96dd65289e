package io.slipway.history.measure;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.ProxyKind;
import io.slipway.history.series.Field;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.release.Release;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the rows of a round from its observation and the one before. Pure. */
public final class Round {
    /** For how long after the end of a release its old and new instances are told apart. */
    public static final Duration AFTER_RELEASE = Duration.ofMinutes(15);

    private final Observation now;
    private final @Nullable Observation before;
    private final Instant recordedUntil;
    private final long seconds;
    private final Map<String, Tally> tallies = new HashMap<>();
    private final Map<PathId, Release> releases = new HashMap<>();
    private final Map<InstanceId, Instance> earlier = new HashMap<>();
    private final Map<InstanceId, Instance> present = new HashMap<>();

    private Round(Observation now, @Nullable Observation before, Instant recordedUntil) {
        this.now = now;
        this.before = before;
        this.recordedUntil = recordedUntil;
        seconds = Span.ROUND_SECONDS * (before == null ? 1 : now.round() - before.round());
        if (before != null) {
            before.scheduler().instances().forEach((id, all) -> all.forEach(one -> earlier.put(one.id(), one)));
        }
        Instant recent = Span.time(now.round()).minus(AFTER_RELEASE);
        now.scheduler().releases().stream()
                .filter(one ->
                        !one.status().state().isEnd() || one.status().since().isAfter(recent))
                .sorted(Comparator.comparing(one -> one.plan().startedAt()))
                .forEach(one -> one.plan().apps().keySet().forEach(id -> releases.put(id, one)));
    }

    /**
     * The rows by their keys.
     *
     * @param before of an earlier round; null in the first round of a leader
     * @param recordedUntil in a first round, versions and failures after this time are new
     */
    public static Map<String, Row> rows(Observation now, @Nullable Observation before, Instant recordedUntil) {
        Round round = new Round(now, before, recordedUntil);
        round.tallies.put(Row.CLUSTER, new Tally());
        now.nodes().forEach(round::node);
        now.scheduler().root().allRunSpecs().forEach(round::service);
        now.traffic().byTask().forEach(round::requests);
        Map<String, Row> rows = new HashMap<>();
        round.tallies.forEach((key, tally) -> rows.put(key, tally.row(key, now.round())));
        return rows;
    }

    private Tally tally(String key) {
        return tallies.computeIfAbsent(key, any -> new Tally());
    }

    private Tally ofService(PathId id) {
        return tally(Row.service(id.toString()));
    }

    private Tally ofNode(String agent) {
        Tally tally = tally(Row.node(agent));
        if (!now.readings().containsKey(agent)) {
            tally.silent();
        }
        return tally;
    }

    private @Nullable AgentReading readingBefore(String agent) {
        return before == null ? null : before.readings().get(agent);
    }

    /** Nodes and the cluster have the tasks of all frameworks. */
    private void node(Observation.Node node) {
        AgentReading reading = now.readings().get(node.id());
        AgentReading last = readingBefore(node.id());
        for (Tally tally : List.of(ofNode(node.id()), tally(Row.CLUSTER))) {
            tally.total(node.total());
            tally.booked(node.booked());
            if (reading == null) {
                tally.silent();
            } else {
                tally.machine(reading.machine(), last == null ? null : last.machine());
                reading.tasks().keySet().forEach(task -> use(tally, node.id(), task));
            }
        }
    }

    /** Returns false if the task could not be measured. One that its agent does not run uses nothing. */
    private boolean use(Tally tally, String agent, String task) {
        AgentReading reading = now.readings().get(agent);
        AgentReading.Statistics used = reading == null ? null : reading.tasks().get(task);
        if (reading == null || (used != null && !used.isReal())) {
            tally.silent();
            return false;
        }
        if (used != null) {
            tally.task(
                    reading.cpus(task, readingBefore(agent), seconds),
                    used.residentBytes() + used.sharedBytes(),
                    used.limitBytes());
        }
        return true;
    }

    private void service(RunSpec spec) {
        boolean counted = before != null
                && !Collections.disjoint(ProxyKind.of(spec), now.traffic().reporting());
        for (Tally tally : List.of(ofService(spec.id()), tally(Row.CLUSTER))) {
            tally.add(Field.WANTED, now.scheduler().wanted(spec));
            if (counted) {
                count(tally, Counts.NONE);
            }
        }
        List<Failure> failures =
                now.failures(spec.id()).stream().filter(this::isNew).toList();
        for (Instance instance : now.instances(spec.id())) {
            present.put(instance.id(), instance);
            restarts(instance, failures);
            if (instance.isActive() || instance.condition().isUnreachable()) {
                instance(instance.definitionIn(now.versions(spec.id())).orElse(spec), instance, counted);
            }
        }
        markVersions(spec.id());
        failures.forEach(this::markFailure);
    }

    private void instance(RunSpec definition, Instance instance, boolean counted) {
        String agent = instance.placed().agentId().value();
        boolean measured = true;
        for (Tally tally : own(instance)) {
            tally.booked(instance.placed().resources());
            for (TaskId task : instance.taskIds()) {
                measured &= use(tally, agent, task.value());
            }
        }
        for (Tally tally : all(instance)) {
            tally.add(Field.RUNNING, instance.condition() == Condition.RUNNING ? 1 : 0);
            tally.add(Field.READY, Serving.isServing(definition, instance) ? 1 : 0);
            if (!measured) {
                tally.add(Field.UNMEASURED, 1);
                tally.silent();
            }
            if (counted) {
                count(tally, Counts.NONE);
            }
        }
    }

    /** Those of its service, and of its side of a release. */
    private List<Tally> own(Instance instance) {
        List<Tally> own = new ArrayList<>(List.of(ofService(instance.app())));
        Release release = releases.get(instance.app());
        if (release != null) {
            Instant released = Objects.requireNonNull(release.plan().apps().get(instance.app()))
                    .configuredAt();
            Instant configured = instance.definitionIn(now.versions(instance.app()))
                    .map(spec -> spec.versionInfo().lastConfigChangeAt())
                    .orElse(instance.configVersion());
            if (!configured.isAfter(released)) {
                own.add(tally(Row.side(release.id(), instance.app().toString(), configured.equals(released))));
            }
        }
        return own;
    }

    private List<Tally> all(Instance instance) {
        List<Tally> all = own(instance);
        all.add(tally(Row.CLUSTER));
        if (instance.run() != null) {
            all.add(ofNode(instance.placed().agentId().value()));
        }
        return all;
    }

    /** Failures, and by the numbers of its tasks also those that were killed, as after a failed health check. */
    private void restarts(Instance instance, List<Failure> failures) {
        int counted = 0;
        for (Failure failure : failures) {
            if (InstanceId.ofTask(failure.taskId())
                    .filter(task -> task.instance().equals(instance.id()))
                    .isPresent()) {
                restart(instance, failure.agentId());
                counted++;
            }
        }
        Instance last = earlier.get(instance.id());
        if (last != null && last.configVersion().equals(instance.configVersion())) {
            for (; counted < instance.incarnation() - last.incarnation(); counted++) {
                restart(instance, last.run() == null ? null : last.placed().agentId());
            }
        }
    }

    private boolean isNew(Failure failure) {
        return before == null
                ? failure.timestamp().isAfter(recordedUntil)
                : before.failures(failure.app()).stream()
                        .noneMatch(known -> known.timestamp().equals(failure.timestamp())
                                && known.taskId().equals(failure.taskId()));
    }

    private void restart(Instance instance, @Nullable AgentId agent) {
        own(instance).forEach(tally -> tally.add(Field.RESTARTS, 1));
        tally(Row.CLUSTER).add(Field.RESTARTS, 1);
        if (agent != null) {
            ofNode(agent.value()).add(Field.RESTARTS, 1);
        }
    }

    private void count(Tally tally, Counts counts) {
        tally.traffic(
                counts.requests(),
                counts.errors(),
                counts.millis(),
                now.traffic().seconds());
    }

    /** @param target a task, or an app that had none for these requests */
    private void requests(String target, Counts counts) {
        if (before != null) {
            List<Tally> concerned = target.startsWith("/")
                    ? List.of(ofService(PathId.absolute(target)), tally(Row.CLUSTER))
                    : InstanceId.ofTask(new TaskId(target)).map(this::ofTask).orElse(List.of());
            concerned.forEach(tally -> count(tally, counts));
        }
    }

    /** Requests are reported late, so their task may have ended. */
    private List<Tally> ofTask(InstanceId.Ref task) {
        return Stream.of(present, earlier)
                .flatMap(known -> Stream.ofNullable(known.get(task.instance())))
                .filter(instance -> instance.incarnation() == task.incarnation())
                .findFirst()
                .map(this::all)
                .orElseGet(() -> List.of(ofService(task.instance().app()), tally(Row.CLUSTER)));
    }

    private void markVersions(PathId service) {
        Instant known = before == null
                ? recordedUntil
                : before.versions(service).stream()
                        .findFirst()
                        .map(RunSpec::version)
                        .orElse(Instant.MIN);
        List<RunSpec> versions = now.versions(service);
        for (int i = 0; i < versions.size() && versions.get(i).version().isAfter(known); i++) {
            Mark mark = Marks.ofVersion(versions, i);
            ofService(service).mark(mark);
            tally(Row.CLUSTER).mark(mark);
            now.instances(service).stream()
                    .flatMap(one -> Stream.ofNullable(one.run()))
                    .map(run -> run.agentId().value())
                    .distinct()
                    .forEach(agent -> ofNode(agent).mark(mark));
        }
    }

    private void markFailure(Failure failure) {
        Mark mark = Marks.ofFailure(failure);
        ofService(failure.app()).mark(mark);
        if (failure.agentId() != null) {
            ofNode(failure.agentId().value()).mark(mark);
        }
        if (Marks.isOutOfMemory(failure)) {
            tally(Row.CLUSTER).mark(mark);
        }
    }
}
