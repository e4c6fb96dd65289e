package io.slipway.scheduler.instance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.placement.Node;
import io.slipway.resources.Attributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A volume on record: one of an instance, one with a name in a group, one of a container engine, or a node on which
 * an app has written to host paths. The volume of an instance can have a name too, so that both ways to mount it lead
 * to the same data.
 *
 * @param persistenceId the volume's id
 * @param app the app that it belongs to; for a volume that no instance owns, the group
 * @param index the index of the instance that owns it, or {@link #NO_INSTANCE}
 * @param containerPath its path in that instance's definition; else its first name, or the host paths
 * @param agentId the agent that has it
 * @param hostname that agent's host name
 * @param ports the last host ports of the instance, in the order of the app's ports
 * @param doomed whether it will be destroyed; no instance returns to it
 * @param disk the root of the further disk that it is on; null for the agent's own
 * @param life null if there is nothing to say
 */
public record VolumeLocation(
        @JsonProperty("id") String persistenceId,
        PathId app,
        int index,
        @JsonProperty("path") String containerPath,
        @JsonProperty("agent") AgentId agentId,
        String hostname,
        List<Integer> ports,
        boolean doomed,
        @Nullable String disk,

        @Nullable Life life) {
    /** The index of a volume that no instance owns. */
    public static final int NO_INSTANCE = -1;

    /**
     * What a volume has besides its place.
     *
     * @param origin its first id; null if it still has that
     * @param names its full name, and then earlier ones that definitions still had when it was renamed
     * @param engine the volume of the engine that has the data
     * @param sizeMb what is reserved for a volume that no instance owns
     */
    public record Life(
            @Nullable String origin,
            List<String> names,
            @Nullable String engine,
            long sizeMb,
            boolean hostPath,
            boolean lost) {
        private static final Life PLAIN = new Life(null, List.of(), null, 0, false, false);
    }

    /** Copies the list. */
    public VolumeLocation {
        ports = List.copyOf(ports);
        life = Life.PLAIN.equals(life) ? null : life;
    }

    /** A new volume of an instance. */
    public VolumeLocation(
            String persistenceId,
            PathId app,
            int index,
            String containerPath,
            AgentId agentId,
            String hostname,
            List<Integer> ports,
            boolean doomed,
            @Nullable String disk) {
        this(persistenceId, app, index, containerPath, agentId, hostname, ports, doomed, disk, null);
    }

    /**
     * A new volume of a group, without a name yet.
     *
     * @param engine null for a folder of the agent
     */
    public static VolumeLocation ofGroup(String id, PathId group, String label, Node node, @Nullable String engine) {
        return new VolumeLocation(
                id,
                group,
                NO_INSTANCE,
                label,
                node.agentId(),
                node.hostname(),
                List.of(),
                false,
                null,
                new Life(null, List.of(), engine, 0, false, false));
    }

    /**
     * The volume that an agent has created for the task of an instance.
     *
     * @param container the task's name if it is one of a pod; else empty
     */
    public static VolumeLocation ofImage(Instance instance, String container, ImageVolume volume) {
        return new VolumeLocation(
                volume.id(),
                instance.app(),
                instance.index(),
                container.isEmpty() ? volume.path() : container + ":" + volume.path(),
                instance.placed().agentId(),
                instance.placed().hostname(),
                List.of(),
                false,
                null,
                new Life(null, List.of(), volume.engine(), 0, false, false));
    }

    /** The volume that an id describes, without a name; empty if it is not the id of a volume. */
    public static Optional<VolumeLocation> ofFolder(
            String id, Node node, @Nullable String disk, @Nullable String engine) {
        return VolumeNames.parse(id)
                .map(parts -> new VolumeLocation(
                        id,
                        parts.app(),
                        parts.index(),
                        parts.containerPath(),
                        node.agentId(),
                        node.hostname(),
                        List.of(),
                        false,
                        disk,
                        new Life(null, List.of(), engine, 0, false, false)));
    }

    /** The record that one instance of an app has written to these paths of a node. */
    public static VolumeLocation ofHostPaths(String id, PathId app, String paths, Node node) {
        return new VolumeLocation(
                id,
                app,
                NO_INSTANCE,
                paths,
                node.agentId(),
                node.hostname(),
                List.of(),
                false,
                null,
                new Life(null, List.of(), null, 0, true, false));
    }

    private Life more() {
        return life == null ? Life.PLAIN : life;
    }

    /** An id that stays the same when the volume is moved, renamed or restored. */
    public String origin() {
        return Objects.requireNonNullElse(more().origin, persistenceId);
    }

    /** Its full name, such as {@code /shop/uploads}; null if it has none. */
    public @Nullable String name() {
        return names().isEmpty() ? null : names().get(0);
    }

    /** All names by which it can be mounted. */
    public List<String> names() {
        return more().names;
    }

    /** What messages call it, and commands accept. */
    public String title() {
        return Objects.requireNonNullElse(name(), persistenceId);
    }

    /** The volume of the engine that has its data; null for a folder of the agent. */
    public @Nullable String engine() {
        return more().engine;
    }

    /** The MiB that are reserved for it, unless an instance owns it. */
    public long sizeMb() {
        return more().sizeMb;
    }

    /** Whether it only records where an app has written to host paths. Slipway never touches these. */
    public boolean isHostPath() {
        return more().hostPath;
    }

    /** Whether it was created for the {@code VOLUME} of an image; see {@link ImageVolumes}. */
    public boolean isOfImage() {
        return VolumeNames.isOfImage(persistenceId);
    }

    /** Whether its node is gone. Its users wait until a person restores or removes it. */
    public boolean lost() {
        return more().lost;
    }

    /** Returns a copy with the life of an earlier record of the same volume. */
    public VolumeLocation with(@Nullable Life other) {
        return new VolumeLocation(
                persistenceId, app, index, containerPath, agentId, hostname, ports, doomed, disk, other);
    }

    /** Returns a copy with these names. */
    public VolumeLocation named(List<String> names) {
        return with(new Life(more().origin, names, engine(), sizeMb(), isHostPath(), lost()));
    }

    /** Returns a copy with this size. */
    public VolumeLocation sized(long mebibytes) {
        return with(new Life(more().origin, names(), engine(), mebibytes, isHostPath(), lost()));
    }

    /** Returns a copy whose data is in a folder of its agent, which moves it there from the engine if need be. */
    public VolumeLocation inFolder() {
        return with(new Life(more().origin, names(), null, sizeMb(), isHostPath(), lost()));
    }

    /** Returns a copy whose node is gone. */
    public VolumeLocation asLost() {
        return with(new Life(more().origin, names(), engine(), sizeMb(), isHostPath(), true));
    }

    /** An id for a copy of it. */
    public String nextId(String unique) {
        String name = name();
        String path =
                isOfImage() ? ImageVolume.MARK + VolumeNames.image(persistenceId) + ":" + containerPath : containerPath;
        return VolumeNames.id(
                app, index == NO_INSTANCE && name != null ? NamedVolume.shortName(name) : path, index, unique);
    }

    /** Returns the same volume in another folder. */
    public VolumeLocation copiedTo(String id, Node node, List<Integer> hostPorts, @Nullable String otherDisk) {
        return new VolumeLocation(
                id,
                app,
                index,
                containerPath,
                node.agentId(),
                node.hostname(),
                hostPorts,
                false,
                otherDisk,
                new Life(origin(), names(), null, sizeMb(), false, false));
    }

    /** Returns a copy that is marked to be destroyed. */
    public VolumeLocation condemned() {
        return new VolumeLocation(persistenceId, app, index, containerPath, agentId, hostname, ports, true, disk, life);
    }

    /** Returns a copy whose agent has another host name. */
    public VolumeLocation at(String host) {
        return new VolumeLocation(persistenceId, app, index, containerPath, agentId, host, ports, doomed, disk, life);
    }

    /** Its node, without attributes. */
    public Node node() {
        return new Node(agentId, hostname, Attributes.NONE);
    }

    /** Says that it is lost, and what a person can do. */
    public String loss() {
        return isHostPath()
                ? "what " + app + " wrote to " + containerPath + " is on the removed node " + hostname
                        + "; to start without it, run: slipway volume remove " + app + " --node " + hostname
                : "volume " + inWords() + " was lost with node " + hostname
                        + "; bring it back with 'slipway backup volume restore --lost', or from a file with"
                        + " 'slipway volume import'. Without a backup, give its data up: slipway volume remove "
                        + arguments();
    }

    private String inWords() {
        return name() != null
                ? title()
                : containerPath + " of " + app + (index == NO_INSTANCE ? "" : " (instance " + index + ")");
    }

    private String arguments() {
        return name() == null && index != NO_INSTANCE
                ? app + " --instance " + index + " --path '" + containerPath + "'"
                : "'" + title() + "'";
    }
}
