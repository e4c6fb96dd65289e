package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.marathonapi.ReleaseCheck;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Staging;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.release.Stage.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checks of one app during one step of a release. Kept in memory: a new leader starts it again. On the loop. */
final class Analysis {
    /** The pause between two runs of a query or a command. */
    private static final Duration REPEAT = Duration.ofSeconds(5);

    private final Instant begin;
    private final Window window;
    private final Map<ReleaseCheck, Probe> probes = new HashMap<>();

    /**
     * An app at one time.
     *
     * @param fresh the serving instances of the new version
     * @param old those of the old version
     * @param weight the percentage of requests for the new version
     */
    record Subject(RunSpec app, List<Instance> fresh, List<Instance> old, int weight) {}

    /** A check that is asked elsewhere. */
    private static final class Probe {
        private @Nullable CompletableFuture<Comparison> running;
        private Comparison last = new Comparison(Verdict.PENDING, "it has not answered yet");
        private Instant next = Instant.EPOCH;

        Comparison look(Instant now, Supplier<CompletableFuture<Comparison>> start) {
            if (running == null && !now.isBefore(next)) {
                running = start.get().exceptionally(Probe::failed);
            }
            if (running != null && running.isDone()) {
                last = running.join();
                running = null;
                next = now.plus(REPEAT);
            }
            return last;
        }

        private static Comparison failed(Throwable failure) {
            Throwable cause = Failures.cause(failure);
            return new Comparison(
                    Verdict.NO_DATA,
                    "it cannot be evaluated: " + Objects.requireNonNullElse(cause.getMessage(), cause));
        }
    }

    Analysis(Instant now) {
        this.begin = now;
        this.window = new Window(now);
    }

    /**
     * The results of the checks that apply to the app.
     *
     * @param hold the time of the step
     * @param suffix tells them from those of other apps
     */
    List<Stage.Result> results(
            List<ReleaseCheck> checks, Subject subject, Duration hold, Sources sources, String suffix) {
        window.add(sources.proxies(), tasks(subject.fresh()), tasks(subject.old()), sources.now());
        boolean counted = ProxyKind.of(subject.app()).stream().anyMatch(ProxyKind::counts);
        return checks.stream()
                .filter(check -> counted || !check.type().isOfProxies())
                .map(check -> {
                    Comparison result =
                            compare(check, subject, !begin.plus(hold).isAfter(sources.now()), sources);
                    return new Stage.Result(check.type().text() + suffix, result.verdict(), result.message());
                })
                .toList();
    }

    /** Where values come from. */
    record Sources(Proxies proxies, Probes probes, Instant now) {}

    private Comparison compare(ReleaseCheck check, Subject subject, boolean complete, Sources sources) {
        if (subject.weight() == 0 && check.type() != ReleaseCheck.Type.COMMAND) {
            return Comparison.skipped("the new version gets no requests");
        } else if (subject.fresh().isEmpty()) {
            return new Comparison(Verdict.NO_DATA, "no new instance serves");
        }
        boolean oldServes = subject.weight() < Staging.ALL;
        Probe probe = probes.computeIfAbsent(check, any -> new Probe());
        return switch (check.type()) {
            case ERROR_RATE -> Comparison.ofErrors(check, window.fresh(), window.old());
            case LATENCY -> Comparison.ofLatency(check, window.fresh(), window.old(), oldServes, complete);
            case PROMETHEUS -> probe.look(sources.now(), () -> query(check, subject, oldServes, sources.probes()));
            case COMMAND -> probe.look(sources.now(), () -> command(check, subject, sources.probes()));
        };
    }

    private CompletableFuture<Comparison> query(
            ReleaseCheck check, Subject subject, boolean oldServes, Probes sources) {
        CompletableFuture<OptionalDouble> old =
                check.compares() && oldServes && !subject.old().isEmpty()
                        ? sources.prometheus().value(filled(check.text(), subject.old()))
                        : CompletableFuture.completedFuture(OptionalDouble.empty());
        return sources.prometheus()
                .value(filled(check.text(), subject.fresh()))
                .thenCombine(
                        old,
                        (fresh, before) -> fresh.isEmpty() || !Double.isFinite(fresh.getAsDouble())
                                ? new Comparison(Verdict.NO_DATA, "the query has no value for the new version")
                                : Comparison.ofValues(
                                        check,
                                        fresh.getAsDouble(),
                                        before.stream().filter(Double::isFinite).findFirst(),
                                        oldServes,
                                        ""));
    }

    private String filled(String query, List<Instance> version) {
        return query.replace("$instances", pattern(addresses(version, Integer.MAX_VALUE)))
                .replace("$tasks", pattern(tasks(version)))
                .replace("$window", window.seconds() + "s");
    }

    /** Without backslashes, whose meaning depends on the quotes around them. */
    private static String pattern(List<String> texts) {
        return String.join("|", texts).replace(".", "[.]");
    }

    private CompletableFuture<Comparison> command(ReleaseCheck check, Subject subject, Probes sources) {
        Instance first = subject.fresh().get(0);
        List<String> command = List.of(
                "env",
                "SLIPWAY_NEW=" + String.join(" ", addresses(subject.fresh(), 1)),
                "SLIPWAY_OLD=" + String.join(" ", addresses(subject.old(), 1)),
                "SLIPWAY_WEIGHT=" + subject.weight(),
                "SLIPWAY_WINDOW_SECONDS=" + window.seconds(),
                "/bin/sh",
                "-c",
                check.text());
        return sources.commands()
                .run(first.placed().agentId(), first.taskId().value(), command)
                .thenApply(Comparison::ofExit);
    }

    private static List<String> tasks(List<Instance> instances) {
        return instances.stream().map(instance -> instance.taskId().value()).toList();
    }

    private static List<String> addresses(List<Instance> instances, int ports) {
        return instances.stream()
                .flatMap(instance -> instance.placed().ports().stream()
                        .filter(port -> port > 0)
                        .limit(ports)
                        .map(port -> instance.placed().hostname() + ":" + port))
                .toList();
    }
}
