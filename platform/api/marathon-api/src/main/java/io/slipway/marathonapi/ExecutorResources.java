package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.resources.Resources;

/** Resources of the executor in addition to its tasks: CPUs, MiB of memory and MiB of disk. */
public record ExecutorResources(double cpus, double mem, double disk) {
    /** Marathon's default for pods. */
    public static final ExecutorResources DEFAULT = new ExecutorResources(
            Catalogue.field("ExecutorResources", "cpus").number(),
            Catalogue.field("ExecutorResources", "mem").number(),
            Catalogue.field("ExecutorResources", "disk").number());

    /** The same as unreserved resources. */
    public Resources resources() {
        return Resources.of(cpus, mem, disk);
    }
}
