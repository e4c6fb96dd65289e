package io.slipway.packages.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Checkout;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedOptionsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static ObjectNode json(String text) throws IOException {
        return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
    }

    private static ObjectNode schema(int release) throws IOException {
        return (ObjectNode)
                JSON.readTree(Checkout.path("universe-packages/packages/T/timeseries/" + release + "/config.json")
                        .toFile());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        3 | {} | {} | {}
        3 | {'sink':{'instances':3}} | {} | {'query':{'instances':3}}
        3 | {'sink':{'instances':2},'query':{'instances':4}} | {} | {'query':{'instances':4}}
        3 | {'query':{'heap':1024,'mem':1280}} | {} | {'query':{'heap':1280,'mem':1728}}
        3 | {'schema':{'cpus':1.5},'kafka':{'topic':'t'}} | {} | {'query':{'cpus':2.0},'kafka':{'topic':'t'}}
        3 | {'sink':{'mem':600},'query':{'mem':900}} | {'query':{'mem':900}} | {'query':{'mem':900}}
        3 | {'sink':{'mem':600}} | {'sink':{'mem':600}} | {'sink':{'mem':600}}
        4 | {'query':{'heap':1024,'mem':1280}} | {} | {'query':{'heap':1024,'mem':1280}}
        """)
    void thePipelineKeepsWhatItsAppsHadTogether(int installed, String options, String sent, String expected)
            throws IOException {
        assertThat(MergedOptions.carryOver(schema(installed), schema(4), json(options), json(sent)))
                .isEqualTo(json(expected));
    }
}
