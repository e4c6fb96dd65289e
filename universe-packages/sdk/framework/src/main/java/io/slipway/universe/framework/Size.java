package io.slipway.universe.framework;

import io.slipway.resources.Resources;
import java.util.Locale;

/** The resources of a task. */
public record Size(double cpus, long memoryMb, long diskMb) {
    /** Such as {@code 2 CPUs and 1.5 GiB of memory}. */
    @Override
    public String toString() {
        return cpus(cpus) + " and " + memory(memoryMb) + " of memory";
    }

    Resources resources() {
        return Resources.of(cpus, (double) memoryMb, (double) diskMb);
    }

    static String cpus(double cpus) {
        String number = cpus == Math.rint(cpus) ? String.valueOf((long) cpus) : String.valueOf(cpus);
        return number + (cpus == 1 ? " CPU" : " CPUs");
    }

    static String memory(long mebibytes) {
        return mebibytes < 1024
                ? mebibytes + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", mebibytes / 1024.0).replace(".0 ", " ");
    }
}
