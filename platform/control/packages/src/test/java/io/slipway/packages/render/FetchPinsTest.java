package io.slipway.packages.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchPinsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'fetch':[{'uri':'http://a/x'},{'uri':'http://b/x'}]}"
                        + " | {'fetch':[{'uri':'http://a/x','sha256':'1'},{'uri':'http://b/x'}]}",
                "{'fetch':[{'uri':'http://a/x','sha256':'own'}]} | {'fetch':[{'uri':'http://a/x','sha256':'own'}]}",
                "{'uris':['http://a/x','http://b/x']}"
                        + " | {'fetch':[{'uri':'http://a/x','sha256':'1'},{'uri':'http://b/x'}]}",
                "{'uris':['http://b/x']} | {'uris':['http://b/x']}",
                "{'groups':[{'apps':[{'uris':['http://a/x']}]}]}"
                        + " | {'groups':[{'apps':[{'fetch':[{'uri':'http://a/x','sha256':'1'}]}]}]}",
            })
    void addsTheHashOfFilesInBundles(String app, String expected) throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode json = (ObjectNode) mapper.readTree(app.replace('\'', '"'));
        assertThat(FetchPins.add(json, Map.of("http://a/x", "1")))
                .isEqualTo(mapper.readTree(expected.replace('\'', '"')));
    }
}
