package io.slipway.mesosapi;

import io.slipway.resources.Attributes;
import io.slipway.resources.Value;

/**
 * What only some agents can do for a task. Such an agent has the feature's attribute with the value {@link #YES}, and
 * tasks that need it wait for one. Agents of earlier releases have none.
 */
public enum AgentFeature {
    /** Host volumes for a task without an image. */
    PROCESS_MOUNTS(
            "process-mounts",
            "cannot mount a host path for a task without an image; that needs Slipway 0.2 as root on Linux."
                    + " Or use the path in the command"),

    /** External volumes for a task without an image. */
    PROCESS_VOLUMES(
            "process-volumes",
            "cannot give an external volume to a task without an image; that needs Slipway 0.2 as root on Linux,"
                    + " with a container engine. Or use a persistent volume"),

    /** The field {@code files}. */
    CONFIG_FILES("config-files", "cannot give config files to a task; upgrade it to Slipway 0.2"),

    /** Volumes that have a name in a group. */
    NAMED_VOLUMES("named-volumes", "cannot mount a named volume; upgrade it to Slipway 0.3"),

    /** A network namespace for a task without an image. */
    PROCESS_NETWORKS(
            "process-networks",
            "cannot give a network of its own to a task without an image; that needs"
                    + " Slipway 0.2 as root on Linux, with a container engine. Or use the network mode host"),
    /** The field {@code buildImages}. */
    BUILD_IMAGES(
            "build-images",
            "cannot build images; that needs Slipway 0.3 as root on Linux with user namespaces, buildah and runc."
                    + " The agent's log says at its start what is missing"),
    /** The field {@code identity}. */
    TASK_IDENTITY("task-identity", "cannot renew the ID token of a task; upgrade it to Slipway 0.4"),
    ;

    /** The attribute with the mount points of an agent's network file systems, which other nodes may have too. */
    public static final String NETWORK_FOLDERS = "network-folders";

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
