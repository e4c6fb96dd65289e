package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Collects series for an answer, as far as the {@link Allowance} lets it, and sorts them. Not thread-safe.
 */
final class Results implements Expression.Receiver {
    private record Ranked(String rank, Series series) {}

    private final Allowance allowance;
    private final List<Ranked> all = new ArrayList<>();

    private Results(Allowance allowance) {
        this.allowance = allowance;
    }

    /** All series of an expression that has its own {@link Expression#stream}. */
    static List<Series> of(Expression expression, Steps steps, Expression.Source source) {
        var results = new Results(source.allowance());
        expression.stream(steps, source, results);
        results.all.sort(Comparator.comparing(Ranked::rank));
        return Series.joined(
                results.all.stream().map(Ranked::series).toList(),
                " without the names of their metrics; select one metric, or copy its name with label_replace first");
    }

    @Override
    public void accept(String rank, Series series) {
        all.add(new Ranked(rank, series));
        allowance.hold(series.values().length);
        allowance.check(all.size(), () -> all.stream().map(one -> one.series.labels()));
    }
}
