package io.slipway.runtime.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestionsTest {
    private static final List<String> KNOWN = List.of("mem", "port", "instances", "data-folder", "jenkins-agents");

    @ParameterizedTest
    @CsvSource({
        "prot, port",
        "instanecs, instances",
        "INSTANCE, instances",
        "mum, mem",
        "mme, mem",
        "folder, data-folder",
        "jenkins, jenkins-agents",
        "max, ",
        "spark, "
    })
    void suggestsSimilarWords(String word, String meant) {
        assertThat(Suggestions.nearest(word, KNOWN).orElse(null)).isEqualTo(meant);
    }
}
