package io.slipway.access.policy;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Something that a workload can ask for, and that a policy decides about. */
public enum Power {
    UNCONFINED("", "to run without a policy and without isolation"),
    PROCESS("", "to run without an image"),
    ROOT("", "to run as root of the agent"),
    USER("daemon", "to run as the agent's user"),
    PRIVILEGED("", "a privileged container"),
    CAPABILITY("NET_ADMIN", "the capability"),
    HOST_PATH("/srv/data", "to write the host path"),
    HOST_PATH_RO("/etc/ssl", "to read the host path"),
    VOLUME("shop-*", "the engine's volume"),
    DEVICE("/dev/fuse", "the device"),
    HOST_NAMESPACE("pid", "to share the namespace"),
    NETWORK("backend", "the network"),
    SECCOMP("unconfined", "the seccomp profile"),
    PARAMETER("log-driver", "the Docker parameter"),
    REGISTRY("registry.example.com/shop", "an image from"),
    UNLIMITED("mem", "to use far more than its booked"),
    PRIORITY("500", "the priority"),
    NO_PRIORITY("", "to run without a priority"),
    CLUSTER_ORIGIN("", "to show pages at the address of the cluster's API"),
    PROTECTED("50", "to protect this percentage of its instances:"),
    BUILD_IMAGES("", "to build images, with further user ids"),
    PREVIEW_SECRET("shop/shared/api-key", "to read in a preview the secret"),
    PREVIEW_POWERS("", "a power of its team in a preview");

    private final String example;
    private final String wish;

    Power(String example, String wish) {
        this.example = example;
        this.wish = wish;
    }

    /** Its name in commands, the API and the log. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether its value is a number, and a rule that allows one sets the highest. */
    boolean isLevel() {
        return this == PRIORITY || this == PROTECTED;
    }

    /** A valid value; empty if it takes none. */
    String example() {
        return example;
    }

    /** Completes "it wants", before the value. */
    String wish() {
        return wish;
    }

    /** @throws IllegalArgumentException if there is no such power */
    static Power of(String word) {
        return Stream.of(values())
                .filter(power -> power.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no power '" + word + "'; expected one of "
                        + Stream.of(values()).map(Power::word).collect(Collectors.joining(", "))));
    }
}
