package io.slipway.benchmarks.cluster;

import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;

/**
 * How long writes fail after the leader of three masters is killed or stopped, with many agents and instances, and how
 * long it takes until all agents are reconnected. The masters share this process; a killed one is disconnected from the
 * others and from the agents. The reference is the log's shortest election timeout.
 *
 * <p>Arguments: {@code [--json] [instances (100000)] [agents (10000)]}.
 */
public final class Failover {
    private static final int APPS = 100;
    private static final double ELECTION_MS = 1_500;

    private Failover() {}

    /** Runs it. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Arguments given = Arguments.of(arguments, 100_000, 10_000);
        int instances = given.number(0);
        int agents = given.number(1);
        Path folder = Files.createTempDirectory("slipway-failover");
        try (Members members = new Members(folder, 3);
                Fleet fleet = new Fleet()) {
            ControlPlane leader = members.startAll();
            members.addTo(fleet);
            int each = instances / agents + 1;
            fleet.start(agents, "cpus:" + (1 + each / 50.0) + ";mem:" + 32 * each);
            Waiting.until("all agents are in", () -> fleet.registered() == agents);
            int all = instances / APPS * APPS;
            var unused = leader.apps(APPS, instances / APPS);
            Waiting.untilSeen("all run", () -> leader.running() >= all);
            System.out.printf("%,d agents, %,d instances%n", agents, all);
            double stopped = fails(members, fleet, agents, () -> members.stop(members.awaitLeader()), "stopped");
            ControlPlane again = members.startAgain();
            fleet.reaches(again.master().agentGateway());
            Waiting.untilSeen("the one that was stopped has caught up", () -> again.running() >= all);
            double killed = fails(members, fleet, agents, () -> members.kill(members.awaitLeader()), "killed");
            System.out.printf(
                    "tasks started again %d, ended %d; memory in use %d MiB%n",
                    fleet.started() - all, fleet.ended(), Processor.usedMiB());
            System.out.printf("after a graceful stop: %.0f ms%n", stopped);
            new Result("writes again after a kill", killed, "ms", "the shortest election", ELECTION_MS)
                    .print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    /** Whether it accepts the write; a former leader does not. */
    private static boolean accepts(ControlPlane leader, String name) {
        try {
            leader.write(name).join();
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }

    private static double fails(Members members, Fleet fleet, int agents, Runnable failure, String how) {
        long begin = System.nanoTime();
        double cpu = Processor.seconds();
        int before = fleet.registrations();
        failure.run();
        Waiting.until("a write is accepted", () -> accepts(members.awaitLeader(), how));
        double writes = (System.nanoTime() - begin) / 1e6;
        Waiting.until(
                "all agents are back", () -> fleet.registrations() >= before + agents && fleet.registered() == agents);
        System.out.printf(
                "%s: writes again after %.0f ms, all agents back after %.0f ms; %.1f s of processor time%n",
                how, writes, (System.nanoTime() - begin) / 1e6, Processor.seconds() - cpu);
        return writes;
    }
}
