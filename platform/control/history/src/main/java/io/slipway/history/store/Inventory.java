package io.slipway.history.store;

import io.slipway.history.series.Span;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a master has of the history.
 *
 * @param horizon it takes no file that ends at or before this round
 * @param files by their names, the rounds that they have, as bits in hexadecimal
 */
public record Inventory(long horizon, Map<String, String> files) {
    /** The files with rounds that the other master lacks and would keep, the newest first. */
    public List<String> missingIn(Inventory other) {
        Set<Long> known = other.files.keySet().stream().flatMap(other::rounds).collect(Collectors.toSet());
        return files.keySet().stream()
                .flatMap(name -> Segment.span(name).stream())
                .filter(span -> span.end() > other.horizon)
                .sorted(Comparator.comparingLong(Span::start).reversed())
                .map(Segment::name)
                .filter(name -> !rounds(name).allMatch(known::contains))
                .toList();
    }

    private Stream<Long> rounds(String name) {
        BitSet bits = BitSet.valueOf(HexFormat.of().parseHex(files.getOrDefault(name, "")));
        return Segment.span(name).stream().flatMap(span -> bits.stream().mapToObj(offset -> span.start() + offset));
    }
}
