package io.slipway.benchmarks.nomad;

import io.slipway.benchmarks.Result;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures writes to a server without agents. Each write creates a service without instances. The servers of both
 * contenders run at the same time and take short turns, so that other load on the machine slows both alike.
 */
final class Writes {
    private static final int COLD = 200;
    private static final int WARM_AFTER = 4_500;
    private static final int TURNS = 9;
    private static final int WRITES_ALONE = 100;
    private static final int CLIENTS = 16;
    private static final int WRITES_PER_CLIENT = 25;

    /** The pause before a turn, so that less of the other server's background work falls into it. */
    private static final Duration REST = Duration.ofMillis(500);

    private interface Turn {
        double millis(Contender contender) throws IOException, InterruptedException;
    }

    private final List<Contender> contenders;
    private final AtomicInteger services = new AtomicInteger();

    /** @param contenders Slipway, then its reference */
    Writes(List<Contender> contenders) {
        this.contenders = contenders;
    }

    List<Result> run(Path folder) throws IOException, InterruptedException {
        try (Machine machine = new Machine()) {
            for (Contender contender : contenders) {
                Path own = Files.createDirectories(folder.resolve(contender.name()));
                machine.start(contender.server(own, 0, 1), own.resolve("output"));
                Retry.every(REST)
                        .within(Clock.system(), Duration.ofMinutes(3))
                        .call(() -> oneClient(contender, 1), IOException.class::isInstance);
            }
            Result cold = compare("write-cold", 1, contender -> oneClient(contender, COLD));
            for (Contender contender : contenders) {
                oneClient(contender, WARM_AFTER - COLD - 1);
            }
            return List.of(
                    cold,
                    compare("write-warm", TURNS, contender -> oneClient(contender, WRITES_ALONE)),
                    compare("write-" + CLIENTS + "-clients", TURNS, this::manyClients));
        }
    }

    private Result compare(String name, int turns, Turn turn) throws IOException, InterruptedException {
        double[][] millis = new double[2][turns];
        for (int i = 0; i < turns; i++) {
            for (int which : List.of(i % 2, 1 - i % 2)) {
                Pause.unlessInterrupted(REST);
                millis[which][i] = turn.millis(contenders.get(which));
            }
        }
        return new Result(
                name, Result.median(millis[0]), "ms", contenders.get(1).name(), Result.median(millis[1]));
    }

    /** Returns the median time of a write. */
    private double oneClient(Contender contender, int writes) throws IOException {
        double[] millis = new double[writes];
        for (int i = 0; i < writes; i++) {
            String id = "empty" + services.incrementAndGet();
            long begin = System.nanoTime();
            contender.deploy(0, id, 0, "1000");
            millis[i] = (System.nanoTime() - begin) / 1e6;
        }
        return Result.median(millis);
    }

    /** Returns the time until all clients have finished. */
    private double manyClients(Contender contender) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        Callable<Double> client = () -> oneClient(contender, WRITES_PER_CLIENT);
        try {
            long begin = System.nanoTime();
            for (Future<Double> finished : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
                finished.get();
            }
            return (System.nanoTime() - begin) / 1e6;
        } catch (ExecutionException e) {
            throw new IOException(contender.name() + ": a write failed", e);
        } finally {
            threads.shutdownNow();
        }
    }
}
