package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.testing.ClockError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real component for jobs and the real master with scripted agents. */
class JobsScenariosTest {
    /** All runs that were missed are started, so that every minute must have its run. */
    private static final String JOB = "{\"id\":\"report\",\"run\":{\"cmd\":\"sleep 10\",\"cpus\":0.1,\"mem\":32},"
            + "\"schedules\":[{\"id\":\"minutely\",\"cron\":\"* * * * *\",\"missed\":\"ALL\","
            + "\"startingDeadlineSeconds\":86400}]}";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    static LongStream seeds() {
        return Seeds.all();
    }

    private static World world(long seed) {
        World world = new World(seed);
        world.addAgents(3, "cpus:8;mem:8192;ports:[31000-31999]");
        world.agents().forEach(agent -> agent.setCrashChance(1)); // a task runs for up to a minute
        return world;
    }

    private static JobsHost withJob(World world) {
        JobsHost jobs = world.addJobs();
        var created = jobs.create(JOB);
        world.until("the job is created", created::isDone, TIMEOUT);
        created.join();
        return jobs;
    }

    private static JobEntry report(World world, JobsHost jobs) {
        var read = jobs.read();
        world.until("the jobs are read", read::isDone, TIMEOUT);
        return Objects.requireNonNull(read.join().jobs().get("report"));
    }

    /** Each minute since the first run must have one run, and each run one process. */
    private static void everyMinuteHasOneRun(World world, JobsHost jobs, String what) {
        world.pass(Duration.ofSeconds(5)); // in which all runs that are due are created
        JobEntry entry = report(world, jobs);
        for (int i = 0; isStarting(entry); i++) {
            assertThat(i).as(what + ": rounds until all runs have started").isLessThan(100);
            world.pass(Duration.ofSeconds(5));
            entry = report(world, jobs);
        }
        List<Run> runs = Stream.concat(entry.runs().values().stream(), entry.history().all().stream())
                .toList();
        List<Instant> nominal = runs.stream()
                .map(run -> Objects.requireNonNull(run.nominal()).time())
                .sorted()
                .toList();
        assertThat(nominal).as(what).isNotEmpty();
        List<Instant> minutes = new ArrayList<>();
        for (Instant time = nominal.get(0);
                !time.isAfter(nominal.get(nominal.size() - 1));
                time = time.plusSeconds(60)) {
            minutes.add(time);
        }
        assertThat(nominal).as(what + ": one run for each minute").isEqualTo(minutes);
        List<String> started = world.history().startedTasks().stream()
                .map(TaskId::value)
                .map(id -> id.substring(0, id.lastIndexOf('.')))
                .sorted()
                .toList();
        assertThat(started)
                .as(what + ": one process for each run")
                .isEqualTo(
                        runs.stream().map(run -> "report_" + run.id()).sorted().toList());
    }

    private static boolean isStarting(JobEntry entry) {
        return entry.runs().values().stream().anyMatch(run -> !run.status().equals("ACTIVE"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyMinuteHasOneRunDespiteFaultsAndClocksThatDiffer(long seed) {
        World world = world(seed);
        JobsHost jobs = withJob(world);
        for (int i = 0; i < 12; i++) {
            world.pass(world.faults().between(10, 150_000));
            switch (world.faults().below(4)) {
                case 0 -> world.crashMaster(world.faults().between(10, 60_000));
                case 1 -> world.master().loseLeadership();
                case 2 -> jobs.connections().breakOff();
                default -> {
                    jobs.crash();
                    world.pass(world.faults().between(10, 200_000));
                    jobs.start(new ClockError(world.faults().between(0, 600_000).minusMinutes(5), 1));
                }
            }
        }
        everyMinuteHasOneRun(world, jobs, "seed " + seed);
    }

    /** Kills the process after each event from shortly before a run is due until its task runs. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aRunHappensOnceWhereverTheLeaderDies(long seed) {
        boolean launched = false;
        for (int step = 0; !launched; step += 3) {
            World world = world(seed);
            JobsHost jobs = withJob(world);
            while (!world.time().now().plusMillis(5).isAfter(Instant.parse("2026-01-01T00:01:00Z"))) {
                world.step();
            }
            for (int i = 0; i < step; i++) {
                world.step();
            }
            launched = world.history().starts() > 0;
            jobs.crash();
            if (world.faults().chance(0.3)) {
                world.crashMaster(world.faults().between(10, 20_000));
            }
            world.pass(world.faults().between(10, 20_000));
            jobs.start(ClockError.EXACT);
            everyMinuteHasOneRun(world, jobs, "seed " + seed + ", killed after step " + step);
        }
    }
}
