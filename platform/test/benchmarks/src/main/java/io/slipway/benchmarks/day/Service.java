package io.slipway.benchmarks.day;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.operations.SchedulerApi;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;

/** An app whose load follows the time of day. It is scaled with its load, but keeps half of its instances. */
final class Service implements Work {
    /** What it books at its peak. */
    static final int PEAK_CPUS = 48;

    private static final int PRIORITY = 500;
    private static final int MEM_PER_CPU = 3072;
    private static final double CPU_USE = 0.4;
    private static final double MEM_USE = 0.6;
    private static final double NIGHT_LOAD = 0.3;
    private static final double NOISE = 0.3;
    private static final Duration SCALE_EVERY = Duration.ofMinutes(10);

    private final Cluster cluster;
    private final String name;
    private final Random random;
    private final int size;
    private final double peakHour;
    private final ArrayDeque<Double> waitingSince = new ArrayDeque<>();
    private double load;
    private int instances;

    Service(Cluster cluster, int index, Random random) {
        this.cluster = cluster;
        this.random = random;
        name = "service-" + index;
        size = 1 << (index % 3);
        peakHour = random.nextDouble(11, 17);
        cluster.define(name, task -> started());
        scale(Duration.ofSeconds(random.nextLong(SCALE_EVERY.toSeconds())));
    }

    private void scale(Duration next) {
        double wave = (1 + Math.cos((cluster.hourOfDay() - peakHour) * Math.PI / 12)) / 2;
        load = NIGHT_LOAD + (1 - NIGHT_LOAD) * wave;
        int wanted = (int) Math.ceil(Math.max(0.5, load) * PEAK_CPUS / size);
        for (int i = instances; i < wanted; i++) {
            waitingSince.add(cluster.seconds());
        }
        for (int i = wanted; i < instances && !waitingSince.isEmpty(); i++) {
            waited(waitingSince.removeLast());
        }
        if (wanted != instances) {
            instances = wanted;
            put();
        }
        cluster.after(next, () -> scale(SCALE_EVERY));
    }

    private void put() {
        ObjectNode app = JsonNodeFactory.instance.objectNode();
        app.put("cmd", name).put("cpus", size).put("mem", size * MEM_PER_CPU).put("instances", instances);
        app.putArray("portDefinitions");
        if (cluster.shares()) {
            app.put("priority", PRIORITY);
        }
        List<AppUpdate> update = List.of(new AppUpdate(PathId.absolute("/" + name), app));
        var _ = cluster.apps()
                .updateApps(update, SchedulerApi.AppMode.PUT_PARTIAL, new SchedulerApi.Options(true, false))
                .whenComplete((deployment, failure) -> {
                    if (failure != null) {
                        cluster.fail(name + " was refused: " + failure);
                    }
                });
    }

    private Work started() {
        if (!waitingSince.isEmpty()) {
            waited(waitingSince.remove());
        }
        return this;
    }

    /** Counts the waits of instances that have not started at the end. */
    void end() {
        waitingSince.forEach(this::waited);
    }

    private void waited(double since) {
        cluster.tally().instanceWaits.add(cluster.seconds() - since);
    }

    @Override
    public double cpus() {
        return CPU_USE * PEAK_CPUS * load / instances * random.nextDouble(1 - NOISE, 1 + NOISE);
    }

    @Override
    public double mem() {
        return MEM_USE * size * MEM_PER_CPU;
    }

    @Override
    public double cpuSeconds() {
        return Double.POSITIVE_INFINITY;
    }
}
