package io.slipway.mesosapi;

import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.util.List;

/**
 * What only some agents can do for a task. Such an agent has the feature's attribute with the value {@link #YES}, and
 * tasks that need it wait for one.
 */
public enum AgentFeature {
    /** Host volumes for a task without an image. */
    PROCESS_MOUNTS(
            "process-mounts",
            "cannot mount a host path for a task without an image; that needs an agent as root on Linux."
                    + " Or use the path in the command"),

    /** External volumes for a task without an image. */
    PROCESS_VOLUMES(
            "process-volumes",
            "cannot give an external volume to a task without an image; that needs an agent as root on Linux,"
                    + " with a container engine. Or use a persistent volume"),

    /** A network namespace for a task without an image. */
    PROCESS_NETWORKS(
            "process-networks",
            "cannot give a network of its own to a task without an image; that needs"
                    + " an agent as root on Linux, with a container engine. Or use the network mode host"),
    /** The field {@code buildImages}. */
    BUILD_IMAGES(
            "build-images",
            "cannot build images; that needs an agent as root on Linux with user namespaces, buildah and runc."
                    + " The agent's log says at its start what is missing"),
    ;

    /** The attribute with the mount points of an agent's network file systems, which other nodes may have too. */
    public static final String NETWORK_FOLDERS = "network-folders";

    /** Attributes that every agent has with the value {@link #YES}. Masters of release 0.4.0 look for them. */
    public static final List<String> OF_ALL = List.of("config-files", "named-volumes", "task-identity");

    /** The value of the attribute. */
    public static final String YES = "yes";

    private final String attribute;
    private final String lack;

    AgentFeature(String attribute, String lack) {
        this.attribute = attribute;
        this.lack = lack;
    }

    /** The name of its attribute. */
    public String attribute() {
        return attribute;
    }

    /** What an agent without it cannot do, and the remedy; follows the agent's name in a sentence. */
    public String lack() {
        return lack;
    }

    /** An agent's attributes, with that of this feature if the agent has it. */
    public Attributes describe(Attributes attributes, boolean present) {
        return present ? attributes.with(attribute, new Value.Text(YES)) : attributes;
    }
}
