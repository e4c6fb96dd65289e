package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopTest {
    private static final String USE = "\"share\":0.5,\"dominant_resource\":\"mem\","
            + "\"allocated\":{\"cpus\":2.5,\"mem\":4096.0,\"disk\":0,\"gpus\":0},\"offered\":{\"cpus\":1,\"mem\":512.0}";

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsUsageAndWaitingRoles() {
        door.on(
                "GET /v2/queue",
                200,
                "{\"queue\":[{\"count\":3,\"app\":{\"id\":\"/web\"},\"delay\":{\"overdue\":true}}]}");
        door.on(
                "GET /mesos/shares",
                200,
                "{\"total\":{\"cpus\":8,\"mem\":8192.0,\"disk\":10240,\"gpus\":0},\"roles\":[{\"name\":\"dev\"," + USE
                        + "}],\"frameworks\":[{\"name\":\"spark\",\"role\":\"dev\",\"tasks\":3," + USE
                        + "},{\"name\":\"batch\",\"role\":\"*\",\"waits_because\":\"1 agent is offered to spark\"}]}");
        CommandRun run = CommandRun.of(door, "top");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).isEqualTo("""
            ROLE  SHARE        CPUS   MEM          DISK          GPUS  OFFERED
            dev   50 % of mem  2.5/8  4 GiB/8 GiB  0 MiB/10 GiB  -     cpus 1, mem 512 MiB

            FRAMEWORK  ROLE  SHARE        TASKS  CPUS  MEM    OFFERED
            spark      dev   50 % of mem  3      2.5   4 GiB  cpus 1, mem 512 MiB
            batch      *     0 %          0      0     0 MiB  -

            Waiting  app /web, 3 instances: no agent has offered resources yet
            Waiting  framework batch, role *: 1 agent is offered to spark
            """);
        assertThat(CommandRun.of(door, "top", "--json").out()).contains("\"frameworks\"", "\"queue\"");
    }

    @Test
    void showsWhatIsBorrowedBesideWhatIsBooked() {
        String use = "\"allocated\":{\"cpus\":1,\"cpus_revocable\":3},\"offered\":{\"mem_revocable\":512}";
        door.on("GET /v2/queue", 200, "{\"queue\":[]}");
        door.on("GET /mesos/shares", 200, """
            {"total":{"cpus":8},"roles":[{"name":"dev",%s}],"frameworks":[{"name":"spark",%s}]}""".formatted(use, use));
        assertThat(CommandRun.of(door, "top").out())
                .containsSubsequence("dev", "1/8 + 3 borrowed", "lent mem 512 MiB", "spark", "1 + 3 borrowed");
    }
}
