package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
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
        return new Report(api.get(PATH + "?observed=" + observed.toSeconds() + "&without=" + Paths.segment(without)));
    }

    /** Whether an app, a list of apps, a group, a pod or a run of a job would fit now. Changes nothing. */
    public Forecast fit(Json definition) {
        return fit(definition, false);
    }

    /** @param staged whether all old instances stay beside the new ones, as in a blue-green or canary release */
    public Forecast fit(Json definition, boolean staged) {
        return new Forecast(api.send("POST", PATH + "/fit?staged=" + staged, definition));
    }

    /** The apps and pods at or below a path that are not spread evenly. */
    public Spread spread(String path) {
        return new Spread(api.get(PATH + "/spread?path=" + Paths.segment(path)));
    }

    /** Begins to spread the apps and pods at or below a path evenly. */
    public Spread rebalance(String path) {
        return new Spread(api.send("POST", PATH + "/spread?path=" + Paths.segment(path), Json.MISSING));
    }

    /** As {@link #spread}, but asks again for those that can move and do not: a new leader knows no earlier request. */
    public Spread continueRebalancing(String path) {
        Spread spread = spread(path);
        spread.apps().stream().filter(app -> app.state().equals("uneven")).forEach(app -> rebalance(app.id()));
        return spread;
    }

    /** Sets whether the cluster repairs a lost spread without a request. */
    public Spread rebalanceAutomatically(boolean on) {
        return new Spread(api.send("PUT", PATH + "/spread?automatic=" + on, Json.MISSING));
    }

    /** The answer of {@link #spread}. */
    public record Spread(Json json) {
        public boolean automatic() {
            return json.get("automatic").flag(false);
        }

        public List<AppSpread> apps() {
            return list(json.get("apps"), AppSpread::new);
        }

        /** One that rebalancing has not finished with. */
        public Optional<AppSpread> pending() {
            return apps().stream()
                    .filter(app -> app.state().equals("uneven") || app.state().equals("moving"))
                    .findFirst();
        }

        /** Those for which a better node has room, but which cannot move now. */
        public List<AppSpread> blocked() {
            return apps().stream().filter(app -> app.state().equals("blocked")).toList();
        }
    }

    /** An app or pod that is not spread evenly. */
    public record AppSpread(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        /** One of {@code uneven}, {@code moving}, {@code blocked} and {@code fixed}. */
        public String state() {
            return json.get("state").text("").toLowerCase(Locale.ROOT);
        }

        /** The number of its instances by host. */
        public Map<String, Long> nodes() {
            Map<String, Long> nodes = new TreeMap<>();
            json.get("nodes").fields().forEach((host, count) -> nodes.put(host, count.number(0)));
            return nodes;
        }

        /** The next move, or why there is none. */
        public String detail() {
            return json.get("detail").text("");
        }
    }

    private static <T> List<T> list(Json array, Function<Json, T> each) {
        return array.items().stream().map(each).toList();
    }

    /** The answer of {@link #report}. */
    public record Report(Json json) {
        public Load cluster() {
            return new Load(json.get("cluster"));
        }

        /** The fullest first. */
        public List<Load> nodes() {
            return list(json.get("nodes"), Load::new);
        }

        /** By top-level path, those that book most first. */
        public List<Load> teams() {
            return list(json.get("teams"), Load::new);
        }

        /** Those that would free most first. */
        public List<Oversized> oversized() {
            return list(json.get("oversized"), Oversized::new);
        }

        /** Empty if no node takes tasks. */
        public Optional<Loss> without() {
            return Optional.of(json.get("without")).filter(Json::isObject).map(Loss::new);
        }
    }

    /** The tasks of the cluster, a node or a team. Resources are {@code cpus}, and {@code mem} in MiB. */
    public record Load(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        /** Of a node. */
        public String host() {
            return json.get("host").text("");
        }

        /** Of a node, such as {@code active}. */
        public String status() {
            return json.get("status").text("");
        }

        public long tasks() {
            return json.get("tasks").number(0);
        }

        /** How many tasks are missing in {@link #used}. */
        public long unmeasured() {
            return json.get("unmeasured").number(0);
        }

        /** 0 for a team. */
        public double total(String resource) {
            return json.at(resource, "total").decimal(0);
        }

        public double booked(String resource) {
            return json.at(resource, "booked").decimal(0);
        }

        /** The average of about five minutes, including borrowers. */
        public double used(String resource) {
            return json.at(resource, "used").decimal(0);
        }

        /** What borrowers have. */
        public double lent(String resource) {
            return json.at(resource, "lent").decimal(0);
        }
    }

    /** An app or pod that books far more than it uses. Amounts are of one instance. */
    public record Oversized(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        public long instances() {
            return json.get("instances").number(0);
        }

        public double booked(String resource) {
            return json.at(resource, "booked").decimal(0);
        }

        public double peak(String resource) {
            return json.at(resource, "peak").decimal(0);
        }

        public double suggested(String resource) {
            return json.at(resource, "suggested").decimal(0);
        }

        /** The time that the peaks are of. */
        public Duration observed() {
            return Duration.ofSeconds(json.get("observedSeconds").number(0));
        }
    }

    /** What would happen without a node. */
    public record Loss(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        public String host() {
            return json.get("host").text("");
        }

        /** Whether all that can move finds room without preempting. */
        public boolean fits() {
            return json.get("fits").flag(false);
        }

        public List<Fit> moves() {
            return list(json.get("moves"), Fit::new);
        }

        /** The workloads with volumes on the node. */
        public List<String> tied() {
            return json.get("tied").texts();
        }
    }

    /** The answer of {@link #fit}. */
    public record Forecast(Json json) {
        /** Also true if it has to preempt. */
        public boolean fits() {
            return json.get("fits").flag(false);
        }

        public List<Fit> workloads() {
            return list(json.get("workloads"), Fit::new);
        }
    }

    /** Whether the instances of one workload find room. */
    public record Fit(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        public boolean fits() {
            return json.get("fits").flag(false);
        }

        public boolean preempts() {
            return !json.get("preempts").fields().isEmpty();
        }

        /** A sentence, and below it the reasons why instances cannot start. */
        public List<String> lines() {
            return Stream.concat(
                            Stream.of(json.get("summary").text("")),
                            json.get("reasons").texts().stream().map(reason -> "  " + reason))
                    .toList();
        }
    }
}
