package io.slipway.pipeline.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.spark.sql.connector.expressions.Expression;
import org.apache.spark.sql.connector.expressions.Literal;
import org.apache.spark.sql.connector.expressions.NamedReference;
import org.apache.spark.sql.connector.expressions.filter.Predicate;
import org.apache.spark.sql.connector.read.Scan;
import org.apache.spark.sql.connector.read.SupportsPushDownRequiredColumns;
import org.apache.spark.sql.connector.read.SupportsPushDownV2Filters;
import org.apache.spark.sql.types.StructType;

/**
 * Narrows a scan to the filters and columns of a query. Spark applies all filters again, so a selection may have too
 * many points, but never too few.
 */
final class Pushdown implements SupportsPushDownV2Filters, SupportsPushDownRequiredColumns {
    private final MetricTable table;
    private final List<Predicate> pushed = new ArrayList<>();
    private List<MetricColumn> columns;
    private Selection selection = Selection.ALL;

    Pushdown(MetricTable table) {
        this.table = table;
        columns = table.all();
    }

    @Override
    public Predicate[] pushPredicates(Predicate[] predicates) {
        for (Predicate predicate : predicates) {
            Selection selected = select(predicate, false);
            if (!selected.equals(Selection.ALL)) {
                pushed.add(predicate);
                selection = selection.and(selected);
            }
        }
        return predicates;
    }

    @Override
    public Predicate[] pushedPredicates() {
        return pushed.toArray(Predicate[]::new);
    }

    @Override
    public void pruneColumns(StructType required) {
        List<String> names = List.of(required.fieldNames());
        columns = table.all().stream()
                .filter(column -> names.contains(column.name()))
                .toList();
    }

    @Override
    public Scan build() {
        return new MetricScan(table.access(), table.metric(), columns, selection, table.partitions());
    }

    private Selection select(Expression condition, boolean negated) {
        if (!(condition instanceof Predicate predicate) || predicate.children().length == 0) {
            return Selection.ALL;
        }
        Expression[] parts = predicate.children();
        return switch (predicate.name()) {
            case "NOT" -> select(parts[0], !negated);
            case "AND", "OR" ->
                predicate.name().equals("AND") != negated
                        ? select(parts[0], negated).and(select(parts[1], negated))
                        : select(parts[0], negated).or(select(parts[1], negated));
            case "<>" -> compare("IN", parts, !negated);
            case "=" -> compare("IN", parts, negated);
            case "<=>" -> negated ? Selection.ALL : compare("IN", parts, false);
            case "IS_NOT_NULL" -> compare("IS_NULL", parts, !negated);
            default -> compare(predicate.name(), parts, negated);
        };
    }

    /** Spark puts the column first, and the constants after it. */
    private Selection compare(String operator, Expression[] parts, boolean negated) {
        List<String> path = parts[0] instanceof NamedReference named ? List.of(named.fieldNames()) : List.of();
        MetricColumn column = table.all().stream()
                .filter(one -> path.equals(List.of(one.name())))
                .findFirst()
                .orElse(null);
        if (column == null) {
            return Selection.ALL;
        }
        List<Object> constants = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            if (!(parts[i] instanceof Literal<?> literal)
                    || literal.value() == null
                    || !literal.dataType().equals(column.type())) {
                return Selection.ALL;
            }
            constants.add(literal.value());
        }
        return switch (column.kind()) {
            case TIME ->
                negated
                        ? Selection.ALL
                        : constants.stream()
                                .map(us -> times(operator, (Long) us))
                                .reduce(Selection::or)
                                .orElse(Selection.ALL);
            case TAG -> tags(column.tag(), negated, operator, constants);
            case VALUE, ALL_TAGS -> Selection.ALL;
        };
    }

    private static Selection times(String operator, long us) {
        long floorMs = Math.floorDiv(us, 1000);
        long ceilingMs = us % 1000 == 0 ? floorMs : floorMs + 1;
        return switch (operator) {
            case "IN" -> Selection.between(ceilingMs, floorMs);
            case ">" -> Selection.between(floorMs + 1, Long.MAX_VALUE);
            case ">=" -> Selection.between(ceilingMs, Long.MAX_VALUE);
            case "<" -> Selection.between(Long.MIN_VALUE, ceilingMs - 1);
            case "<=" -> Selection.between(Long.MIN_VALUE, floorMs);
            default -> Selection.ALL;
        };
    }

    private static Selection tags(String tag, boolean negated, String operator, List<Object> constants) {
        Set<String> texts =
                new TreeSet<>(constants.stream().map(Object::toString).toList());
        return Stream.of(TagFilter.Operator.values())
                .filter(known -> known.name().equals(operator))
                .map(known -> Selection.of(new TagFilter.Comparison(tag, negated, known, texts)))
                .findFirst()
                .orElse(Selection.ALL);
    }
}
