package io.slipway.mesosapi;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a framework.
 *
 * @param id null on the first subscription
 * @param name a display name
 * @param user the operating system user of its tasks; empty for the agent's own
 * @param roles the roles for which it gets offers: one, or any number with {@link Capability#MULTI_ROLE}
 * @param failoverTimeout how long its tasks continue after it has disconnected
 * @param checkpoint whether its tasks survive a restart of the agent
 * @param hostname the host it runs on; may be empty
 * @param principal the principal it authenticated as; may be empty
 * @param webuiUrl its web page; may be empty
 * @param capabilities its capabilities
 * @param labels any labels
 */
public record FrameworkInfo(
        @Nullable FrameworkId id,
        String name,
        String user,
        List<String> roles,
        Duration failoverTimeout,
        boolean checkpoint,
        String hostname,
        String principal,
        String webuiUrl,
        Set<Capability> capabilities,
        Map<String, String> labels) {

    /** The optional features that a framework can support. */
    public enum Capability {
        REVOCABLE_RESOURCES,
        TASK_KILLING_STATE,
        GPU_RESOURCES,
        SHARED_RESOURCES,
        PARTITION_AWARE,
        MULTI_ROLE,
        RESERVATION_REFINEMENT,
        REGION_AWARE
    }

    /** Copies the collections. */
    public FrameworkInfo {
        roles = List.copyOf(roles);
        capabilities = Set.copyOf(capabilities);
        labels = Map.copyOf(labels);
    }

    /** A copy with the id assigned by the master. */
    public FrameworkInfo withId(@Nullable FrameworkId given) {
        return new FrameworkInfo(
                given,
                name,
                user,
                roles,
                failoverTimeout,
                checkpoint,
                hostname,
                principal,
                webuiUrl,
                capabilities,
                labels);
    }

    /** A copy that is also offered revocable resources. */
    public FrameworkInfo borrowing() {
        Set<Capability> all = new HashSet<>(capabilities);
        all.add(Capability.REVOCABLE_RESOURCES);
        return new FrameworkInfo(
                id, name, user, roles, failoverTimeout, checkpoint, hostname, principal, webuiUrl, all, labels);
    }

    /** A copy with other labels. */
    public FrameworkInfo withLabels(Map<String, String> others) {
        return new FrameworkInfo(
                id,
                name,
                user,
                roles,
                failoverTimeout,
                checkpoint,
                hostname,
                principal,
                webuiUrl,
                capabilities,
                others);
    }
}
