package io.slipway.mesosapi.agent;

import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import org.jspecify.annotations.Nullable;

/**
 * The description of an agent.
 *
 * @param id null on the first registration
 * @param hostname the name or address for tasks and clients; unique in the cluster
 * @param port the port of its API
 * @param resources all its resources
 * @param attributes its attributes, including the JDKs
 * @param version the software version; if its commit is known, that follows after a {@code +}
 */
public record AgentInfo(
        @Nullable AgentId id, String hostname, int port, Resources resources, Attributes attributes, String version) {
    /** The attribute of agents with the setting of this name. */
    public static final String ENFORCE_DISK_ATTRIBUTE = "enforce-disk";

    /** Whether it stops tasks that exceed their disk. */
    public boolean enforcesDisk() {
        return attributes.values().containsKey(ENFORCE_DISK_ATTRIBUTE);
    }

    /** The version without the commit. */
    public String release() {
        return version.split("\\+", 2)[0];
    }

    /** The commit of its build; empty if it is not known. */
    public String commit() {
        return version.contains("+") ? version.substring(version.indexOf('+') + 1) : "";
    }

    /** A copy with the id assigned by the master. */
    public AgentInfo withId(AgentId given) {
        return new AgentInfo(given, hostname, port, resources, attributes, version);
    }

    /** A copy with other resources. */
    public AgentInfo withResources(Resources others) {
        return new AgentInfo(id, hostname, port, others, attributes, version);
    }

    /** A copy without an id, for a new registration. */
    public AgentInfo withoutId() {
        return new AgentInfo(null, hostname, port, resources, attributes, version);
    }
}
