package io.slipway.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordMapperTest {
    private record Part(long bytes) {}

    @WriteNulls
    private record Whole(
            @JsonProperty("the_name") String name,
            List<Part> parts,
            Optional<Instant> since,
            @OmitEmpty int count) implements JsonRecord {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                      | the field 'the_name' is missing
            {"the_name":null}                       | the field 'the_name' is not of the type String
            {"the_name":"a","parts":[{}]}           | the field 'bytes' is missing
            {"the_name":"a","parts":[{"bytes":""}]} | the field 'bytes' is not of the type long
            {"the_name":"a","parts":{}}             | the field 'parts' is not of the type List
            {"the_name":"a","since":"noon"}         | the field 'since' is not of the type Instant
            []                                      | the body is not of the type Whole
            """)
    void refusesAMissingFieldOrAnotherType(String json, String message) {
        assertThatThrownBy(() -> Json.parse(json).as(Whole.class))
                .isInstanceOf(JsonException.class)
                .hasMessage(message);
    }

    @Test
    void ignoresUnknownFieldsAndAcceptsMissingOptionalOnes() {
        Whole read = Json.parse("{\"the_name\":\"a\",\"later\":1}").as(Whole.class);

        assertThat(read).isEqualTo(new Whole("a", List.of(), Optional.empty(), 0));
        assertThat(read.json()).hasToString("{\"the_name\":\"a\",\"parts\":[],\"since\":null}");
    }
}
