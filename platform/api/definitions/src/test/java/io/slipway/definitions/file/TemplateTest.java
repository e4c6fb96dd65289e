package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateTest {
    private static final Map<String, String> VALUES =
            Map.of("version", "1.4", "n", "3", "words", "say \"hi\" \\ there", "list", "[1,2]");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"cmd\":\"run ${version}\"}|{\"cmd\":\"run 1.4\"}",
                "{\"instances\":${n},\"a\":${list},\"b\":${words}}"
                        + "|{\"instances\":3,\"a\":[1,2],\"b\":\"say \\\"hi\\\" \\\\ there\"}",
                "{\"cmd\":\"\\\"${words}\"}|{\"cmd\":\"\\\"say \\\"hi\\\" \\\\ there\"}",
                "{\"cmd\":\"$${version} $version ${version:-x}\"}|{\"cmd\":\"${version} $version ${version:-x}\"}",
                "{\"cmd\":\"${PORT0} ${MESOS_SANDBOX}\"}|{\"cmd\":\"${PORT0} ${MESOS_SANDBOX}\"}",
            })
    void replacesVariables(String text, String expected) {
        Template.Filled filled = Template.fill(text, VALUES);

        assertThat(filled.missing()).isEmpty();
        assertThat(filled.text()).isEqualTo(expected);
    }

    @Test
    void reportsAllMissingVariables() {
        assertThat(Template.fill("{\"a\":\"${b} ${version} ${a}\",\"c\":${b}}", VALUES)
                        .missing())
                .containsExactly("a", "b");
    }

    @Test
    void optionsOverrideTheEnvironment() {
        assertThat(Template.fill("\"${HOST}\"", Map.of("HOST", "db")).text()).isEqualTo("\"db\"");
    }
}
