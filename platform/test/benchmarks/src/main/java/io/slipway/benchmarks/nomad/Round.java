package io.slipway.benchmarks.nomad;

import io.slipway.benchmarks.Result;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** All measurements of one contender, on processes that have just been started. Used once. */
final class Round {
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int WRITES = 200;
    private static final int UPDATED = 10;

    /** Looking at few processes is cheap. Looking often at many would slow down what is measured. */
    private static final Duration OFTEN = Duration.ofMillis(5);

    private static final Duration SELDOM = Duration.ofMillis(50);

    /** What is measured, in the order of the measurements. Less is better. */
    enum Figure {
        IDLE_MEMORY("MiB"),
        CREATE("ms"),
        CRASH("ms"),
        ROLLING_UPDATE("ms"),
        START_TASKS("ms"),
        MEMORY_WITH_TASKS("MiB"),
        STATUS("ms"),
        STOP_TASKS("ms"),
        FAILOVER("ms");

        final String unit;

        Figure(String unit) {
            this.unit = unit;
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Contender contender;
    private final Path folder;
    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);

    Round(Contender contender, Path folder) {
        this.contender = contender;
        this.folder = folder;
    }

    Map<Figure, Double> run(int tasks) throws IOException, InterruptedException {
        try (Machine machine = new Machine()) {
            Path own = Files.createDirectories(folder.resolve("single"));
            machine.start(contender.single(own), own.resolve("output"));
            await("the node", SELDOM, contender::isReady);
            Pause.unlessInterrupted(IDLE);
            figures.put(Figure.IDLE_MEMORY, machine.memoryMib());
            create();
            crashAndUpdate(machine);
            startAndStop(machine, tasks);
        }
        try (Machine machine = new Machine()) {
            failOver(machine);
        }
        return figures;
    }

    private void create() throws IOException, InterruptedException {
        double[] millis = new double[WRITES];
        for (int i = 0; i < WRITES; i++) {
            String id = "empty" + i;
            millis[i] = time(() -> contender.deploy(0, id, 0, "1000"));
        }
        figures.put(Figure.CREATE, Result.median(millis));
    }

    private void crashAndUpdate(Machine machine) throws IOException, InterruptedException {
        contender.deploy(0, "small", UPDATED, "2000");
        await("the first version", SELDOM, () -> runs(machine, "small", "2000", UPDATED));
        Pause.unlessInterrupted(Duration.ofSeconds(2)); // the deployment ends
        List<Long> victims = machine.tasks("2000").subList(0, 3);
        double[] millis = new double[victims.size()];
        for (int i = 0; i < millis.length; i++) {
            long victim = victims.get(i);
            millis[i] = time(() -> {
                machine.kill(victim);
                await("a replacement", OFTEN, () -> {
                    List<Long> now = machine.tasks("2000");
                    return now.size() == UPDATED && !now.contains(victim);
                });
            });
            await("its report", SELDOM, () -> runs(machine, "small", "2000", UPDATED));
        }
        figures.put(Figure.CRASH, Result.median(millis));
        figures.put(Figure.ROLLING_UPDATE, time(() -> {
            contender.deploy(0, "small", UPDATED, "2001");
            await(
                    "the update",
                    SELDOM,
                    () -> machine.tasks("2000").isEmpty() && runs(machine, "small", "2001", UPDATED));
        }));
        contender.remove("small");
        await("its end", SELDOM, () -> runs(machine, "small", "2001", 0));
    }

    private void startAndStop(Machine machine, int tasks) throws IOException, InterruptedException {
        figures.put(Figure.START_TASKS, time(() -> {
            contender.deploy(0, "large", tasks, "3000");
            await("all tasks", SELDOM, () -> runs(machine, "large", "3000", tasks));
        }));
        Pause.unlessInterrupted(Duration.ofSeconds(3));
        figures.put(Figure.MEMORY_WITH_TASKS, machine.memoryMib());
        double[] millis = new double[11];
        Path output = folder.resolve("status");
        for (int i = 0; i < millis.length; i++) {
            millis[i] = time(() -> {
                if (machine.start(contender.status(), output).waitFor() != 0) {
                    throw new IOException(contender.status() + ": " + Files.readString(output));
                }
            });
        }
        figures.put(Figure.STATUS, Result.median(millis));
        figures.put(Figure.STOP_TASKS, time(() -> {
            contender.remove("large");
            await("the end of all tasks", SELDOM, () -> runs(machine, "large", "3000", 0));
        }));
    }

    /** Both the API and the processes have to say so. */
    private boolean runs(Machine machine, String id, String argument, int instances) throws IOException {
        return contender.running(id) == instances && machine.tasks(argument).size() == instances;
    }

    private void failOver(Machine machine) throws IOException, InterruptedException {
        List<Process> servers = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            Path own = Files.createDirectories(folder.resolve("server" + node));
            servers.add(machine.start(contender.server(own, node, 3), own.resolve("output")));
        }
        await("a leader", SELDOM, () -> contender.leader(0) == contender.leader(1));
        for (int node = 0; node < 3; node++) {
            write(node, "before");
        }
        Pause.unlessInterrupted(Duration.ofSeconds(2));
        int leader = contender.leader(0);
        figures.put(Figure.FAILOVER, time(() -> {
            servers.get(leader).destroyForcibly().waitFor();
            write((leader + 1) % 3, "after");
        }));
    }

    private void write(int node, String id) throws IOException, InterruptedException {
        await("a write", OFTEN, () -> {
            contender.deploy(node, id, 0, "4000");
            return true;
        });
    }

    /** A request that fails is repeated. */
    private void await(String what, Duration interval, Retry.Action<Boolean, IOException> condition)
            throws IOException, InterruptedException {
        Retry retry = Retry.every(interval).within(Clock.system(), LIMIT);
        if (!retry.await(() -> retry.call(condition, IOException.class::isInstance))) {
            throw new IOException(contender.name() + ": waited in vain for " + what + "; see " + folder);
        }
    }

    private static double time(Step step) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        step.run();
        return (System.nanoTime() - begin) / 1e6;
    }
}
