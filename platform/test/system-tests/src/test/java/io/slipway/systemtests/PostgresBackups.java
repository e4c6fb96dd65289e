package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

/** The backups of a service, as its operator uses them. */
record PostgresBackups(Postgres db) {
    /** Runs a plan that must succeed, and returns its output. */
    String run(String plan, String... values) {
        return db.cli(command(plan, values));
    }

    /** Runs a plan that must fail, and returns the reason. */
    String refused(String plan, String... values) {
        Slipway.Outcome outcome = db.slipway().cli(command(plan, values));
        assertThat(outcome.exitCode()).as(outcome.out()).isOne();
        return outcome.err();
    }

    private String[] command(String plan, String... values) {
        return Stream.concat(
                        Stream.of("service", db.name(), "plan", "start", plan, "--wait", "--yes"),
                        Stream.of(values).flatMap(value -> Stream.of("-p", value)))
                .toArray(String[]::new);
    }

    /** One field of each backup, oldest first. */
    List<String> all(String field) {
        return db.show("backups").findValuesAsText(field);
    }

    /** Waits until so many histories have a backup, and returns them. */
    List<String> awaitHistories(int count) {
        db.await(
                "backups of " + count + " histories",
                () -> all("history").stream().distinct().count() == count);
        return all("history").stream().distinct().toList();
    }

    /** The present as the value of a restore. It is a whole second after the last backup, whose time is rounded. */
    String now() {
        return "time=" + db.sql("app", "SELECT clock_timestamp() FROM pg_sleep(1)");
    }

    /** The numbers in the table {@code t}. */
    String rows() {
        return db.sql("app", "SELECT array_agg(n ORDER BY n) FROM t");
    }
}
