package io.slipway.overview.list;

import io.slipway.http.Query;
import io.slipway.marathonapi.ApiError;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a request wants of a list.
 *
 * @param words in lower case; a row must contain all of them
 * @param statuses a row must have one of them; empty for all rows
 * @param column to sort by
 * @param after a cursor; empty for the first page
 */
public record ListQuery(
        List<String> words, Set<String> statuses, String column, boolean descending, String after, int limit) {
    /** The largest page. Browsers, their search and screen readers work well with tables of this size. */
    public static final int LIMIT_MAX = 200;

    private static final int LIMIT = 100;

    /** This limit exceeds each list, and an offset can be added to it. */
    private static final int UNPAGED = Integer.MAX_VALUE / 2;

    /**
     * Reads {@code q}, {@code status}, {@code sort}, {@code after} and {@code limit}.
     *
     * @param order the default of {@code sort}: a column, with a minus in front for the largest first
     * @throws ApiError 400 if the limit is invalid
     */
    public static ListQuery of(Query query, String order) {
        String sort = query.first("sort").filter(text -> !text.isEmpty()).orElse(order);
        String limit = query.first("limit").orElse(String.valueOf(LIMIT));
        if (!limit.matches("[1-9]\\d{0,2}") || Integer.parseInt(limit) > LIMIT_MAX) {
            throw ApiError.badRequest("limit '" + limit + "': expected a number from 1 to " + LIMIT_MAX);
        }
        return new ListQuery(
                split(query.first("q").orElse("").toLowerCase(Locale.ROOT), "\\s+"),
                Set.copyOf(split(query.first("status").orElse(""), ",")),
                sort.startsWith("-") ? sort.substring(1) : sort,
                sort.startsWith("-"),
                query.first("after").orElse(""),
                query.flag("unpaged", false) ? UNPAGED : Integer.parseInt(limit));
    }

    private static List<String> split(String text, String separator) {
        return Stream.of(text.split(separator)).filter(part -> !part.isEmpty()).toList();
    }

    /** Whether it leaves out rows of all pages. */
    public boolean filters() {
        return !words.isEmpty() || !statuses.isEmpty();
    }
}
