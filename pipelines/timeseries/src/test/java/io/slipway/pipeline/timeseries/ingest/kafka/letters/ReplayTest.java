package io.slipway.pipeline.timeseries.ingest.kafka.letters;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.ingest.files.mapping.MessageMapper;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.kafka.Letter;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplayTest {
    private final MemoryStore store = new MemoryStore();
    private final MessageMapper mapper = new MessageMapper(
            Options.parse("--time at --time-format epoch-ms --value total --tags city,id --metric orders"), "shop");

    private static Letter letter(long sentMs, long offset, String city, String total) {
        String text = "{\"at\":5,\"id\":\"a\",\"city\":\"" + city + "\",\"total\":\"" + total + "\"}";
        return new Letter(
                9000, sentMs * 1000, "sink", "shop-0@" + offset, "old", text.getBytes(StandardCharsets.UTF_8));
    }

    private List<Letter> replay(boolean overwrite, Letter... letters) {
        return new Replay(store, mapper::points, overwrite).run(List.of(letters));
    }

    private List<String> stored() {
        List<String> all = new ArrayList<>();
        store.read(
                "orders", 0, 10, tags -> true, (tags, detail, atMs, value) -> all.add(tags.get("city") + " " + value));
        return all;
    }

    @Test
    void theLaterOfTwoLettersCountsAndARepeatChangesNothing() {
        for (int i = 0; i < 2; i++) {
            assertThat(replay(false, letter(1, 10, "Oslo", "2.50"), letter(1, 9, "Oslo", "7")))
                    .isEmpty();
            assertThat(stored()).containsExactly("Oslo 2.5");
        }
    }

    @Test
    void replacesAStoredValueOnlyOnRequest() {
        replay(false, letter(2, 2, "Oslo", "2"));
        assertThat(replay(false, letter(1, 1, "Oslo", "1")))
                .extracting(Letter::reason)
                .singleElement()
                .asString()
                .contains("stored with the value 2");
        assertThat(stored()).containsExactly("Oslo 2");
        assertThat(replay(true, letter(1, 1, "Oslo", "1"))).isEmpty();
        assertThat(stored()).containsExactly("Oslo 1");
    }

    @Test
    void withAnIdentityTheLaterMessageCounts() {
        store.setLayout("orders", new Layout(List.of("city"), "id"));
        replay(false, letter(2, 2, "Lima", "2"));
        assertThat(replay(false, letter(1, 1, "Oslo", "1"))).isEmpty();
        assertThat(stored()).containsExactly("Lima 2");
        assertThat(replay(false, letter(3, 3, "Kyoto", "3"))).isEmpty();
        assertThat(stored()).containsExactly("Kyoto 3");
    }

    @Test
    void whatStillDoesNotFitStaysOpen() {
        var row = new Letter(1, 1, "source", "a.csv:3", "too few fields", new byte[1]);
        assertThat(replay(false, row, letter(1, 1, "Oslo", "much")))
                .extracting(Letter::reason)
                .containsExactly("too few fields", "total is 'much', expected a number");
    }
}
