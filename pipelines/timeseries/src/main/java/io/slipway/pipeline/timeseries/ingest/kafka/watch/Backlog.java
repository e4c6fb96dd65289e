package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import io.slipway.pipeline.timeseries.ingest.kafka.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells how long the oldest unread message has waited, from where the topic ended at earlier looks. The times of
 * messages cannot tell, because producers set them. Not thread-safe.
 */
final class Backlog {
    private static final int MAX_LOOKS = 256;

    private record Look(Instant at, List<Span> unread) {
        boolean stillWaits(List<Span> now) {
            return IntStream.range(0, Math.min(now.size(), unread.size()))
                    .anyMatch(i -> unread.get(i).size() > 0
                            && now.get(i).size() > 0
                            && now.get(i).from() < unread.get(i).until());
        }
    }

    private final List<Look> looks = new ArrayList<>();

    /** @param unread one span for each partition */
    Duration waited(List<Span> unread, Instant now) {
        if (looks.size() == MAX_LOOKS) {
            for (int i = MAX_LOOKS - 1; i > 0; i -= 2) {
                looks.remove(i);
            }
        }
        looks.add(new Look(now, unread));
        looks.removeIf(look -> !look.stillWaits(unread));
        return looks.isEmpty() ? Duration.ZERO : Duration.between(looks.get(0).at(), now);
    }
}
