package io.slipway.benchmarks.day;

/** What a simulated task does on its machine. */
interface Work {
    /** The CPUs that it would use at present. */
    double cpus();

    /** The MiB that it uses. */
    double mem();

    /** The processor time after which it is finished; infinite for a service. */
    double cpuSeconds();
}
