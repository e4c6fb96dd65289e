package io.slipway.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCodecTest {
    private static final StoredCodec STORED =
            new StoredCodec(JsonCodec.PLAIN, "the shop", "v").with("order", Order.class);

    record Item(@JsonProperty("sku") String id, int count) {
        Item {
            if (count < 0) {
                throw new IllegalArgumentException("the count is negative");
            }
        }

        public boolean isSingle() {
            return count == 1;
        }
    }

    record Order(String id, List<Item> items, @Nullable String note, Optional<Instant> sent) {}

    record Shelf(@JsonUnwrapped Order order, Map<String, Item> places) {}

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    @Test
    void writesOnlyComponentsThatHaveAValue() {
        Order order = new Order("a", List.of(new Item("x", 1)), null, Optional.empty());

        assertThat(JsonCodec.PLAIN.tree(order)).isEqualTo(json("{'id':'a','items':[{'sku':'x','count':1}]}"));
        assertThat(STORED.decode(STORED.encode(order), Order.class)).isEqualTo(order);
    }

    @Test
    void readsWhatEarlierAndLaterVersionsWrite() {
        assertThat(JsonCodec.PLAIN.read(json("{'id':'a','later':{}}"), Order.class))
                .isEqualTo(new Order("a", List.of(), null, Optional.empty()));
    }

    @Test
    void appliesFormsInsideOptionalsAndFlattenedRecords() {
        JsonCodec codec = new JsonCodec(JsonForms.EPOCH_MILLIS, JsonForms.listed(Item.class, "place"));
        Shelf shelf = new Shelf(
                new Order("a", List.of(), "", Optional.of(Instant.ofEpochMilli(5))), Map.of("top", new Item("x", 1)));
        JsonNode stored =
                json("{'id':'a','items':[],'note':'','sent':5,'places':[{'sku':'x','count':1,'place':'top'}]}");

        assertThat(Json.parse(codec.bytes(shelf))).isEqualTo(stored);
        assertThat(codec.read(stored, Shelf.class)).isEqualTo(shelf);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                          | id: it is missing",
                "{'id':null}                                 | id: it is missing",
                "{'id':'a','items':[{'count':1}]}            | items[0].sku: it is missing",
                "{'id':'a','items':[{'sku':'x','count':-1}]} | items[0]: the count is negative",
                "{'id':'a','items':[{'count':1.5}]}          | items[0].count:",
                "{'id':'a','items':['x']}                    | items[0]:",
                "{'id':'a','sent':'today'}                   | sent:",
            })
    void namesThePlaceOfAnError(String text, String message) {
        assertThatThrownBy(() -> JsonCodec.PLAIN.read(json(text), Order.class))
                .isInstanceOf(JsonException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void refusesRecordsOfNewerVersionsAndDoesNotQuoteDamagedOnes() {
        assertThatThrownBy(() -> STORED.decode(json("{'type':'order','v':2,'id':'a'}"), Order.class))
                .hasMessageContainingAll("the shop has version 2", "newer version");
        assertThatThrownBy(() -> STORED.decode(json("{'type':'refund','v':1}"), Order.class))
                .hasMessageContainingAll("unknown type 'refund'", "newer version");
        assertThatThrownBy(() -> STORED.decode("{\"id\":sesame}".getBytes(UTF_8), Order.class))
                .hasMessage("a record of the shop is no JSON; the log is damaged")
                .hasNoCause();
    }
}
