package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.universe.framework.Capacity;
import io.slipway.universe.framework.Machine;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.jenkins.pool.Template;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortagesTest {
    private static final String MACHINES =
            "[{'resources':{'cpus':8,'mem':4096,'disk':1000},'attributes':{'jdk':'{17}'}},"
                    + "{'resources':{'cpus':2,'mem':16384,'disk':50000},'attributes':{'jdk':'{17}'}}]";

    private static List<Machine> machines(String json) {
        String agents = "{\"slaves\":" + json.replace('\'', '"') + "}";
        return Capacity.of("ci", Json.parse(agents), Json.object()).machines();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2  | 16384 | 10000 | 40000 | ''",
                "2  | 65536 | 0     | 0     | needs 64 GB; the largest agent has 16 GB",
                "16 | 1024  | 0     | 0     | needs 16.0 CPUs; the largest agent has 8.0",
                "1  | 1024  | 10240 | 51200 | needs 60 GB of disk; the largest agent has 48.8 GB",
                "4  | 8192  | 0     | 0     | needs 4 CPU, 8 GB; no single agent has all of it"
            })
    void reportsWhichResourceExceedsTheLargestMachine(double cpus, long mem, long disk, long cache, String expected) {
        Template template = new Template(
                "big",
                Set.of(),
                new Template.Size(cpus, mem, disk),
                new Template.Setup(Map.of(), cache, List.of(), "17-", "", "", Map.of(), false),
                0,
                1,
                Duration.ZERO,
                false,
                1,
                1,
                false,
                Sharing.NONE);

        assertThat(Shortages.oversized(template, machines(MACHINES))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                      | ''",
                "{'cpus':1.5,'mem':4096} | ''",
                "{'cpus':1.4}            | the quota of role 'ci' does not allow 1 CPU, 1 GB more: 0.5 of 1.4 CPUs"
                        + " are in"
                        + " use",
                "{'mem':2048}            | the quota of role 'ci' does not allow 1 CPU, 1 GB more: 1.5 GB of 2 GB"
                        + " are in"
                        + " use"
            })
    void reportsAnExhaustedQuota(String limit, String expected) {
        Template template = new Template(
                "linux",
                Set.of(),
                new Template.Size(1, 1024, 0),
                Template.Setup.DEFAULT,
                0,
                1,
                Duration.ZERO,
                false,
                1,
                1,
                false,
                Sharing.NONE);
        String quota = "{'limit':" + limit + ",'consumed':{'cpus':0.5,'mem':1536}}";

        assertThat(Shortages.limit(template, "ci", Json.parse(quota.replace('\'', '"'))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "21-   | ''",
                "17-23 | ''",
                "21    | needs an agent with Java 21; there is none",
                "26-   | needs an agent with Java 26-; there is none"
            })
    void reportsAMissingJavaVersion(String jdk, String expected) {
        Template template = new Template(
                "new",
                Set.of(),
                new Template.Size(1, 1024, 0),
                Template.Setup.DEFAULT,
                0,
                1,
                Duration.ZERO,
                false,
                1,
                1,
                false,
                Sharing.NONE);
        String machines = "[{'resources':{'cpus':8,'mem':4096},'attributes':{'jdk':'{17, 25}'}}]";

        assertThat(Shortages.oversized(template.withDefaultJdk(jdk), machines(machines)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "docker | yes  | ''",
                "jdk    | 25   | ''",
                "docker | no   | needs an agent with the attributes docker:no;container-engine:docker; there is none",
                "zone   | west | needs an agent with the attributes zone:west;container-engine:docker; there is none"
            })
    void reportsMissingAttributes(String name, String value, String expected) {
        Template template = new Template(
                "special",
                Set.of(),
                new Template.Size(1, 1024, 0),
                Template.Setup.DEFAULT.withImage("maven:3").withMachine(Map.of(name, value)),
                0,
                1,
                Duration.ZERO,
                false,
                1,
                1,
                false,
                Sharing.NONE);
        String machines =
                "[{'resources':{'cpus':8,'mem':4096},'attributes':{'container-engine':'docker','docker':'yes','jdk':'{17, 25}'}}]";

        assertThat(Shortages.oversized(template, machines(machines))).isEqualTo(expected);
    }
}
