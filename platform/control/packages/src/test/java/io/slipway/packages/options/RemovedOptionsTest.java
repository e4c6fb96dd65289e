package io.slipway.packages.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RemovedOptionsTest {
    private static ObjectNode json(String text) throws IOException {
        return (ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    @Test
    void dropsOnlyListedOptionsThatTheRequestDoesNotSet() throws IOException {
        ObjectNode schema = json("{'removedOptions':['storage.format','plain','never.set']}");
        ObjectNode options = json("{'storage':{'format':'rows','keep':7},'plain':1,'unknown':2}");

        assertThat(RemovedOptions.drop(schema, options, null)).isEqualTo(json("{'storage':{'keep':7},'unknown':2}"));
        assertThat(RemovedOptions.drop(schema, options, json("{'storage':{'format':'rows'}}")))
                .isEqualTo(json("{'storage':{'format':'rows','keep':7},'unknown':2}"));
    }
}
