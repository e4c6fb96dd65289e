package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Tags;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartTest {
    private static final Bucket FIRST = Bucket.of(0);
    private static final Bucket SECOND = Bucket.of(Bucket.LENGTH_MS);

    @Test
    void everySeriesOfABucketIsInOnePart() {
        List<Part> parts = Part.of(List.of(FIRST, SECOND), 5);

        assertThat(parts).hasSize(6);
        for (int i = 0; i < 100; i++) {
            Tags series = Tags.of(Map.of("type", "t" + i));
            assertThat(parts.stream().filter(part -> part.has(series)).map(Part::startMs))
                    .containsExactly(FIRST.startMs(), SECOND.startMs());
        }
        assertThat(parts).allMatch(part -> part.endMs() == part.startMs() + Bucket.LENGTH_MS - 1);
    }

    @Test
    void manyBucketsAreNotDivided() {
        assertThat(Part.of(List.of(FIRST, SECOND), 1))
                .containsExactly(new Part(0, 0, 1), new Part(SECOND.startMs(), 0, 1));
        assertThat(Part.of(List.of(), 4)).isEmpty();
    }
}
