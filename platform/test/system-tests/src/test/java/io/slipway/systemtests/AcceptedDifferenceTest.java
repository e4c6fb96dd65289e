package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AcceptedDifferenceTest {
    private static final List<AcceptedDifference> ENTRIES = List.of(new AcceptedDifference(
            List.of("new"), Pattern.compile("node list"), List.of(Pattern.compile("VERSION")), "a column"));

    private static List<String> objections(String cli) {
        return AcceptedDifference.objections(
                ENTRIES, List.of(new BehaviourCheck.Difference(cli, "node list", "+ out: VERSION")));
    }

    private static Facts printing(String out) {
        return new Facts(List.of(), new Commands.Outcome(List.of(), 0, out, ""), false);
    }

    @Test
    void anEntryAcceptsOnlyWhatItNamesAndMustBeNeeded() {
        assertThat(objections("new")).isEmpty();
        assertThat(objections("old"))
                .containsExactly("stale | node list | VERSION", "old | node list | + out: VERSION");
    }

    @Test
    void onlyTheNewestSectionOfTheChangelogNamesAnEntry() {
        assertThat(ENTRIES.get(0).isNamedIn("# Changelog\n## 2\n- It has a\n  column.\n## 1\n"))
                .isTrue();
        assertThat(ENTRIES.get(0).isNamedIn("# Changelog\n## 2\n## 1\n- It has a column.\n"))
                .isFalse();
    }

    @Test
    void theChangelogNamesEveryEntry() throws IOException {
        assertThat(AcceptedDifference.all()).allMatch(entry -> !entry.facts().isEmpty());
    }

    private static List<String> ofTheCatalogue(String before, String after) {
        return showing(before).differences(showing(after));
    }

    private static Facts showing(String out) {
        return new Facts(List.of(), new Commands.Outcome(List.of(), 0, out.replace('\'', '"'), ""), false, true);
    }

    @Test
    void theListOfPackagesMayGrowButNotShrink() {
        String before = "PACKAGE  VERSION  DESCRIPTION\nkafka    4.3      A broker\n";
        String after = "PACKAGE  VERSION  DESCRIPTION\nkafka    4.4-rc   Brokers\nspark    4.2      Batches\n";

        assertThat(ofTheCatalogue(before, after)).isEmpty();
        assertThat(ofTheCatalogue(after, before)).containsExactly("- out: spark");
    }

    @Test
    void aDescriptionMayGainOptionsButKeepsTypesAndDefaults() {
        String before = """
                kafka 4.3
                A broker
                Versions    4.3

                OPTION  TYPE     DEFAULT  DESCRIPTION
                tls     boolean  false    Encrypts

                Needs memory.
                """;
        String after = before.replace("4.3", "4.4-rc, 4.3")
                .replace("A broker", "Brokers")
                .replace("memory", "disks")
                .replace("Encrypts", "Uses TLS\nrack    string            Its place");

        assertThat(ofTheCatalogue(before, after)).isEmpty();
        assertThat(ofTheCatalogue(after, before)).containsExactly("- out: rack string");
        assertThat(ofTheCatalogue(before, before.replace("false", "true ")))
                .containsExactly("- out: tls boolean false");
    }

    @Test
    void aSchemaMayAllowMoreButNotDemandMore() {
        String before = "{'version':'1','config':{'required':['a'],"
                + "'properties':{'version':{'description':'old','enum':['x'],'default':'x'}}}}";
        String after = before.replace("'1'", "'2'").replace("old", "new").replace("['x']", "['x','y']");

        assertThat(ofTheCatalogue(before, after)).isEmpty();
        assertThat(ofTheCatalogue(after, before)).containsExactly("- out/config/properties/version/enum = \"y\"");
        assertThat(ofTheCatalogue(before, before.replace(":'x'", ":'y'")))
                .contains("- out/config/properties/version/default = \"x\"");
        assertThat(ofTheCatalogue(before, before.replace("['a']", "['a','b']")))
                .contains("+ out/config/required = \"b\"");
    }

    @Test
    void jsonMayOnlyGainFields() {
        Facts before = printing("{\"mem\":32,\"cpus\":1,\"at\":\"2026-01-01T00:00:00Z\"}");
        Facts after = printing("{\"mem\":\"32\",\"gpus\":1,\"at\":\"2027-02-02T10:00:00.123Z\"}");
        assertThat(before.differences(after)).containsExactly("- out/cpus = 1", "- out/mem = 32", "+ out/mem = \"32\"");
    }
}
