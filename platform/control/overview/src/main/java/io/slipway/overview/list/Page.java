package io.slipway.overview.list;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Overview;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A part of a filtered and sorted list.
 *
 * @param offset how many rows come before it
 * @param total the number of rows on all pages
 * @param statuses how many rows with each status match the search, also those that the filter leaves out
 * @param next the cursor of the next page; null on the last one
 * @param previous the cursor of the page before, which is empty for the first page; null on the first one
 */
public record Page(
        List<Row> rows,
        int offset,
        int total,
        Map<String, Integer> statuses,
        @Nullable String next,
        @Nullable String previous) {
    private record Placed(Position position, Row row) {}

    /** @throws ApiError 400 if no row has the column to sort by, or the cursor is invalid */
    public static Page of(List<Row> all, ListQuery query) {
        checkColumn(all, query.column());
        Map<String, Integer> statuses = new TreeMap<>();
        List<Placed> sorted = new ArrayList<>();
        for (Row row : all) {
            if (row.matches(query.words())) {
                statuses.merge(row.status(), 1, Integer::sum);
                if (query.statuses().isEmpty() || query.statuses().contains(row.status())) {
                    sorted.add(new Placed(Position.of(row, query.column()), row));
                }
            }
        }
        statuses.remove("");
        Comparator<Position> order = order(query);
        sorted.sort(Comparator.comparing(Placed::position, order));
        int from = query.after().isEmpty() ? 0 : indexAfter(sorted, Position.parse(query.after()), order);
        if (from == sorted.size()) {
            from = Math.max(0, from - query.limit()); // the rows of that page are gone
        }
        int to = Math.min(sorted.size(), from + query.limit());
        int before = from - query.limit();
        return new Page(
                sorted.subList(from, to).stream().map(Placed::row).toList(),
                from,
                sorted.size(),
                statuses,
                to < sorted.size() ? sorted.get(to - 1).position().cursor() : null,
                from == 0
                        ? null
                        : before <= 0 ? "" : sorted.get(before - 1).position().cursor());
    }

    /** Rows with equal values are in the order of their ids, in both directions. */
    private static Comparator<Position> order(ListQuery query) {
        if (!query.descending()) {
            return Comparator.naturalOrder();
        }
        Comparator<Position> byValue = Position::compareValue;
        return query.column().equals("id")
                ? Comparator.reverseOrder()
                : byValue.reversed().thenComparing(Position::id);
    }

    private static int indexAfter(List<Placed> sorted, Position last, Comparator<Position> order) {
        int found =
                Collections.binarySearch(sorted.stream().map(Placed::position).toList(), last, order);
        return found >= 0 ? found + 1 : -found - 1;
    }

    private static void checkColumn(List<Row> all, String column) {
        if (!column.equals("id")
                && !all.isEmpty()
                && all.stream().noneMatch(row -> row.columns().containsKey(column))) {
            Set<String> known = new TreeSet<>(all.get(0).columns().keySet());
            known.add("id");
            throw ApiError.badRequest("sort '" + column + "': expected one of " + String.join(", ", known));
        }
    }

    /** The response. */
    public ObjectNode json() {
        ObjectNode json = JsonCodec.PLAIN.tree(new Overview.Page(
                total, offset, statuses, Optional.ofNullable(next), Optional.ofNullable(previous), List.of()));
        return json.set("items", Json.array(rows, Row::json));
    }
}
