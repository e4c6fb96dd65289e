package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaTest {
    private static final String CALLS = "POST /mesos/api/v1";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void roleWithQuota() {
        door.on(CALLS, http -> HttpResponse.empty(200));
        door.on(
                "GET /mesos/roles",
                200,
                "{\"roles\":[{\"name\":\"*\",\"quota\":{\"guarantee\":{},\"limit\":{},\"consumed\":{\"cpus\":1}}},"
                        + "{\"name\":\"jenkins\",\"frameworks\":[\"f\"],\"quota\":{\"guarantee\":{\"mem\":2048.0},"
                        + "\"limit\":{\"cpus\":8.0},\"consumed\":{\"cpus\":2.5,\"mem\":1024.0}}}]}");
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void listsUsageAndLimitsOfRoles() {
        assertThat(CommandRun.of(door, "quota", "list").out()).isEqualTo("""
            ROLE     CPUS   MEM    DISK   GPUS  GUARANTEED
            jenkins  2.5/8  1 GiB  0 MiB  0     mem 2 GiB
            """);
        assertThat(CommandRun.of(door, "quota", "list", "--json").out())
                .contains("\"jenkins\"")
                .doesNotContain("\"*\"");
        door.on("GET /mesos/roles", 200, "{\"roles\":[]}");
        assertThat(CommandRun.of(door, "quota", "list").out()).startsWith("No role has a quota");
    }

    @Test
    void changesOnlyTheGivenLimits() {
        CommandRun run =
                CommandRun.of(door, "quota", "set", "jenkins", "--mem", "16g", "--guarantee", "cpus=2,mem=none");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("jenkins");
        assertThat(door.bodies(CALLS))
                .containsExactly("{\"type\":\"UPDATE_QUOTA\",\"update_quota\":{\"force\":false,\"quota_configs\":["
                        + "{\"role\":\"jenkins\",\"limits\":{\"cpus\":{\"value\":8.0},\"mem\":{\"value\":16384}},"
                        + "\"guarantees\":{\"cpus\":{\"value\":2}}}]}}");
    }

    @Test
    void reportsUnusedRoles() {
        CommandRun run = CommandRun.of(door, "quota", "set", "ci", "--cpus", "0.5", "--force", "--json");
        assertThat(run.exitCode()).isZero();
        assertThat(door.bodies(CALLS)).singleElement().asString().contains("\"force\":true", "{\"value\":0.5}");
        assertThat(CommandRun.of(door, "quota", "set", "ci", "--cpus", "1").err())
                .contains("No framework has the role ci at the moment");
    }

    @Test
    void reportsConflicts() {
        door.on(CALLS, http -> HttpResponse.text(409, "role jenkins has cpus:9. Nothing was changed; 'force' sets it"));
        CommandRun run = CommandRun.of(door, "quota", "set", "jenkins", "--cpus", "8");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("slipway: role jenkins has cpus:9. Nothing was changed; --force sets it.\n");
    }

    @Test
    void removes() {
        assertThat(CommandRun.of(door, "quota", "remove", "jenkins").out())
                .isEqualTo("The quota of role jenkins was deleted.\n");
        assertThat(door.bodies(CALLS))
                .containsExactly("{\"type\":\"REMOVE_QUOTA\",\"remove_quota\":{\"role\":\"jenkins\"}}");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            value = {
                "--cpus=many,        'many' is not a valid amount of cpus",
                "--cpus=8g,          '8g' is not a valid amount of cpus",
                "--mem=16,           expected a number with m g or t such as 16g",
                "--guarantee=cpu=2,  'cpu' is not a resource",
                "--json,             nothing to set",
            })
    void reportsUsageErrors(String option, String words) {
        CommandRun run = CommandRun.of(door, "quota", "set", "jenkins", option);
        assertThat(run.err().replace(",", "")).contains(words);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(door.bodies(CALLS)).isEmpty();
    }

    @Test
    void showsAndKeepsLimitsForBorrowing() {
        door.on("GET /mesos/roles", 200, """
            {"roles":[{"name":"ci","frameworks":["f"],"quota":{"limit":{"cpus":8,"mem":2048,"cpus_revocable":32},
              "consumed":{"cpus":2,"mem_revocable":1024}}}]}""");
        assertThat(CommandRun.of(door, "quota", "list").out())
                .contains("2/8 + 0/32 borrowed", "0 MiB/2 GiB + 1 GiB/2 GiB borrowed");
        assertThat(CommandRun.of(door, "quota", "set", "ci", "--borrow-mem", "4g")
                        .err())
                .isEmpty();
        assertThat(door.bodies(CALLS))
                .singleElement()
                .asString()
                .contains("\"cpus_revocable\":{\"value\":32}", "\"mem_revocable\":{\"value\":4096}");
    }
}
