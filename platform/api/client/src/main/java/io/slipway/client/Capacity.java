package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What is booked and used, and what still fits: {@code /slipway/v1/capacity}. Thread-safe. */
public final class Capacity {
    private static final String PATH = "/slipway/v1/capacity";

    private final ApiClient api;

    Capacity(ApiClient api) {
        this.api = api;
    }

    /**
     * The state of the cluster.
     *
     * @param without the id or host name of the node whose loss is played through; empty for the largest
     * @param observed for how long an app must have been measured to count as oversized
     */
    public Report report(String without, Duration observed) {
        return api.get(PATH + "?observed=" + observed.toSeconds() + "&without=" + Paths.segment(without), Report.class);
    }

    /** Whether an app, a list of apps, a group, a pod or a run of a job would fit now. Changes nothing. */
    public Forecast fit(Json definition) {
        return fit(definition, false);
    }

    /** @param staged whether all old instances stay beside the new ones, as in a blue-green or canary release */
    public Forecast fit(Json definition, boolean staged) {
        return api.send("POST", PATH + "/fit?staged=" + staged, definition, Forecast.class);
    }

    /** The apps and pods at or below a path that are not spread evenly. */
    public Spread spread(String path) {
        return api.get(PATH + "/spread?path=" + Paths.segment(path), Spread.class);
    }

    /** Begins to spread the apps and pods at or below a path evenly. */
    public Spread rebalance(String path) {
        return api.send("POST", PATH + "/spread?path=" + Paths.segment(path), Json.MISSING, Spread.class);
    }

    /**
     * As {@link #spread}, but asks again for those that can move and do not: a new leader knows no earlier request.
     */
    public Spread continueRebalancing(String path) {
        Spread spread = spread(path);
        spread.apps().stream()
                .filter(app -> app.state() == AppSpread.State.UNEVEN)
                .forEach(app -> rebalance(app.id()));
        return spread;
    }

    /** Sets whether the cluster repairs a lost spread without a request. */
    public Spread rebalanceAutomatically(boolean on) {
        return api.send("PUT", PATH + "/spread?automatic=" + on, Json.MISSING, Spread.class);
    }

    /**
     * The apps and pods that are not spread evenly.
     *
     * @param automatic whether the cluster repairs a lost spread without a request
     */
    public record Spread(boolean automatic, List<AppSpread> apps) implements JsonRecord {
        /** Returns one that rebalancing has not finished with. */
        public Optional<AppSpread> pending() {
            return apps.stream()
                    .filter(app -> app.state == AppSpread.State.UNEVEN || app.state == AppSpread.State.MOVING)
                    .findFirst();
        }

        /** Returns those for which a better node has room, but which cannot move now. */
        public List<AppSpread> blocked() {
            return apps.stream()
                    .filter(app -> app.state == AppSpread.State.BLOCKED)
                    .toList();
        }
    }

    /**
     * An app or pod whose instances could be spread better, or depend on one node or zone.
     *
     * @param nodes the number of its instances by host
     * @param onlyIn the node or zone with all of them, such as {@code zone a}; empty if there is none
     * @param detail the next move, or why there is none
     */
    public record AppSpread(String id, Map<String, Integer> nodes, String onlyIn, State state, String detail)
            implements JsonRecord {
        /** What can be done about it. */
        public enum State {
            /** Rebalancing would move an instance. */
            UNEVEN,
            /** Rebalancing is under way. */
            MOVING,
            /** A better node has room, but something must change first. */
            BLOCKED,
            /** No better node can take an instance. */
            FIXED
        }

        /** Returns a copy in another state. */
        public AppSpread in(State other, String why) {
            return new AppSpread(id, nodes, onlyIn, other, why);
        }
    }

    /**
     * What is booked and used.
     *
     * @param cluster of the registered agents
     * @param nodes the fullest first, then those that are away
     * @param teams by top-level path, those that book most first
     * @param oversized those that would free most first
     * @param without empty if no node takes tasks
     */
    public record Report(
            Load cluster, List<Load> nodes, List<Load> teams, List<Oversized> oversized, Optional<Loss> without)
            implements JsonRecord {}

    /**
     * The tasks of the cluster, a node or a team. Resources are {@code cpus}, and {@code mem} in MiB.
     *
     * @param id of a node or a team
     * @param host like the status, only of a node
     * @param unmeasured how many tasks are missing in {@link #used}: new ones, and those of agents that do not
     *     report
     */
    public record Load(
            @OmitEmpty String id,
            @OmitEmpty String host,
            @OmitEmpty String status,
            int tasks,
            int unmeasured,
            Amounts cpus,
            Amounts mem)
            implements JsonRecord {
        /** Returns the same figures for a node or a team. */
        public Load named(String otherId, String otherHost, String otherStatus) {
            return new Load(otherId, otherHost, otherStatus, tasks, unmeasured, cpus, mem);
        }

        /** Returns what the nodes have; 0 for a team. */
        public double total(String resource) {
            return of(resource).total;
        }

        /** Returns what the tasks have asked for. */
        public double booked(String resource) {
            return of(resource).booked;
        }

        /** Returns the average of about five minutes, including borrowers. */
        public double used(String resource) {
            return of(resource).used;
        }

        /** Returns what borrowers have. */
        public double lent(String resource) {
            return of(resource).lent;
        }

        private Amounts of(String resource) {
            return pick(resource, cpus, mem);
        }
    }

    /**
     * The amounts of one resource.
     *
     * @param lendable what the nodes offer to borrowers, including what is lent
     * @param lent what borrowers have, which is not part of {@code booked}
     */
    public record Amounts(double total, double booked, double used, double lendable, double lent) {}

    private static <T> T pick(String resource, T cpus, T mem) {
        return switch (resource) {
            case "cpus" -> cpus;
            case "mem" -> mem;
            default -> throw new IllegalArgumentException("resource '" + resource + "': expected cpus or mem");
        };
    }

    /**
     * An app or pod that could do with half of its CPUs or memory.
     *
     * @param observedSeconds for how long its oldest instance has been measured
     */
    public record Oversized(String id, int instances, Size cpus, Size mem, long observedSeconds) implements JsonRecord {
        /** Returns the amounts of {@code cpus} or {@code mem}. */
        public Size of(String resource) {
            return pick(resource, cpus, mem);
        }
    }

    /**
     * The amounts of one instance.
     *
     * @param peak the highest of all instances
     * @param suggested the same as {@code booked} unless that is at least twice as much as it needs
     */
    public record Size(double booked, double peak, double suggested) {
        /** Returns what the suggestion would free. */
        public double spare() {
            return booked - suggested;
        }
    }

    /**
     * What would happen to the tasks of a node if it were lost. Apps on every node just have one instance less.
     *
     * @param fits whether all that can move finds room without preempting
     * @param moves the workloads that have to move
     * @param tied the workloads that would wait for the node, because it has their volumes
     */
    public record Loss(String id, String host, boolean fits, List<Fit> moves, List<String> tied)
            implements JsonRecord {}

    /**
     * Whether a definition would fit.
     *
     * @param fits also true if it has to preempt
     */
    public record Forecast(boolean fits, List<Fit> workloads) implements JsonRecord {}

    /**
     * Whether the instances of one workload find room.
     *
     * @param instances how many have to start
     * @param placed how many of them can
     * @param hosts how many would start on each host
     * @param preempts how many tasks or pods of each workload would be preempted
     * @param borrows whether they run on lent resources
     * @param reasons why the others cannot start
     * @param summary all but the reasons in one sentence
     */
    public record Fit(
            String id,
            int instances,
            int placed,
            Map<String, Integer> hosts,
            Map<String, Integer> preempts,
            boolean borrows,
            List<String> reasons,
            String summary,
            boolean fits)
            implements JsonRecord {
        /** Returns the summary, and below it the reasons. */
        public List<String> lines() {
            return Stream.concat(Stream.of(summary), reasons.stream().map(reason -> "  " + reason))
                    .toList();
        }

        /** Returns a copy for callers who must not see the definition, whose constraints and images reasons quote. */
        public Fit withoutReasons() {
            return new Fit(id, instances, placed, hosts, preempts, borrows, List.of(), summary, fits);
        }
    }
}
