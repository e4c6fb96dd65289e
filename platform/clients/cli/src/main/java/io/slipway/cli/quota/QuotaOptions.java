package io.slipway.cli.quota;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for limits and guarantees. */
public final class QuotaOptions {
    @Option(names = "--cpus", paramLabel = "NUMBER", description = "Maximum CPUs. 'none' removes the limit.")
    private @Nullable String cpus;

    @Option(names = "--mem", paramLabel = "SIZE", description = "Maximum memory, such as 16g or 512m.")
    private @Nullable String mem;

    @Option(names = "--disk", paramLabel = "SIZE", description = "Maximum disk space, such as 100g.")
    private @Nullable String disk;

    @Option(names = "--gpus", paramLabel = "NUMBER", description = "Maximum GPUs.")
    private @Nullable String gpus;

    @Option(
            names = "--borrow-cpus",
            paramLabel = "NUMBER",
            description = "Maximum CPUs of revocable tasks, in addition. Default, and with 'none': as --cpus.")
    private @Nullable String borrowCpus;

    @Option(
            names = "--borrow-mem",
            paramLabel = "SIZE",
            description = "Maximum memory of revocable tasks, in addition. Default, and with 'none': as --mem.")
    private @Nullable String borrowMem;

    @Option(
            names = "--guarantee",
            paramLabel = "RESOURCE=AMOUNT",
            split = ",",
            description = "Resources that are reserved for the role.")
    private Map<String, String> guarantee = new TreeMap<>();

    /** By resource, as typed. */
    public Map<String, String> limits() {
        Map<String, String> limits = new TreeMap<>();
        give(limits, "cpus", cpus);
        give(limits, "mem", mem);
        give(limits, "disk", disk);
        give(limits, "gpus", gpus);
        give(limits, "cpus_revocable", borrowCpus);
        give(limits, "mem_revocable", borrowMem);
        return limits;
    }

    /** By resource, as typed. */
    public Map<String, String> guarantees() {
        return guarantee;
    }

    /** Whether none of the options is given. */
    public boolean isEmpty() {
        return limits().isEmpty() && guarantee.isEmpty();
    }

    private static void give(Map<String, String> limits, String resource, @Nullable String text) {
        if (text != null) {
            limits.put(resource, text);
        }
    }
}
