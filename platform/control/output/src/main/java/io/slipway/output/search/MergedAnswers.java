package io.slipway.output.search;

import io.slipway.agent.logs.search.LogLine;
import io.slipway.agent.logs.search.LogResult;
import io.slipway.agent.logs.search.NewestLines;
import io.slipway.client.Logs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Merges the answers of agents as they arrive, so that only one page of lines is kept. Thread-safe. */
final class MergedAnswers {
    private static final int GAPS_MAX = 20;

    private final boolean follows;
    private final Instant asked;
    private final NewestLines newest;
    private final List<LogLine> following = new ArrayList<>();
    private final List<Logs.Gap> gaps = new ArrayList<>();
    private final Map<String, Logs.AgentCursor> cursors = new HashMap<>();
    private boolean more;
    private int tasks;

    MergedAnswers(int limit, Optional<Logs.Cursor> cursor, Instant asked) {
        this.follows = cursor.isPresent();
        this.asked = asked;
        this.newest = new NewestLines(limit);
        cursor.ifPresent(before -> cursors.putAll(before.agents())); // an agent that is silent now continues later
    }

    synchronized void add(String agent, LogResult result) {
        if (follows) {
            following.addAll(result.lines());
        } else {
            result.lines().stream().findFirst().filter(oldest -> result.more()).ifPresent(newest::startAt);
            result.lines().forEach(newest::add);
        }
        more |= result.more();
        tasks += result.tasks();
        gaps.addAll(result.unsearched());
        if (result.tasks() > 0 || cursors.containsKey(agent)) {
            cursors.put(agent, result.cursor());
        }
    }

    synchronized void missing(String node, String cause, String message) {
        gaps.add(new Logs.Gap(node, cause, message, Optional.empty()));
    }

    /** Gaps before the first line of a full page do not matter. Whole agents come first. */
    synchronized Logs.Page page() {
        List<Logs.Gap> all = gaps.stream()
                .filter(gap -> gap.until().map(newest::wants).orElse(true))
                .sorted(Comparator.comparing((Logs.Gap gap) -> gap.cause().equals("deleted"))
                        .thenComparing(gap -> gap.until().isPresent())
                        .thenComparing(Logs.Gap::node))
                .toList();
        List<Logs.Gap> named = new ArrayList<>(all.subList(0, Math.min(GAPS_MAX, all.size())));
        all.stream()
                .skip(GAPS_MAX)
                .collect(Collectors.groupingBy(Logs.Gap::cause, TreeMap::new, Collectors.counting()))
                .forEach((cause, count) ->
                        named.add(new Logs.Gap("", cause, count + " more: " + cause, Optional.empty())));
        return new Logs.Page(
                (follows ? following.stream().sorted(LogLine.ORDER) : newest.lines().stream())
                        .map(LogLine::response)
                        .toList(),
                more || newest.hasMore(),
                tasks,
                named,
                new Logs.Cursor(asked, Map.copyOf(cursors)));
    }
}
