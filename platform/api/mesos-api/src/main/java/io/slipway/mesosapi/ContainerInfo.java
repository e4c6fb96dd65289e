package io.slipway.mesosapi;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a task runs in, if it needs more than a sandbox. Files with secrets belong to the {@link CommandInfo},
 * persistent volumes to the {@link TaskInfo}.
 *
 * @param type the type of container that the framework requested
 * @param image the container image; null for the agent's own file system
 * @param forcePull pull the image even if the agent has it
 * @param privileged run with all privileges
 * @param parameters further options for the engine's command line
 * @param network the network; null for the default
 * @param portMappings host ports that are forwarded to the container
 * @param mounts folders
 * @param hostname the container's host name; null for the default
 * @see <a href="https://mesos.apache.org/documentation/latest/container-image/">Mesos: container images</a>
 */
public record ContainerInfo(
        Type type,
        @Nullable String image,
        boolean forcePull,
        boolean privileged,
        List<Parameter> parameters,
        @Nullable Network network,
        List<PortMapping> portMappings,
        List<Mount> mounts,
        @Nullable String hostname) {
    /**
     * The secret variable with the Docker configuration that has the login for the image's registry. The container does
     * not get it.
     */
    public static final String PULL_CONFIG_VARIABLE = "SLIPWAY_PULL_CONFIG";

    /** The label of a status update with the image that the task runs, as {@code name@digest}. */
    public static final String IMAGE_LABEL = "SLIPWAY_IMAGE";

    /** The type of a container. */
    public enum Type {
        DOCKER,
        MESOS
    }

    /** Copies the lists. */
    public ContainerInfo {
        parameters = List.copyOf(parameters);
        portMappings = List.copyOf(portMappings);
        mounts = List.copyOf(mounts);
    }

    /** A container without an image that only has mounts. */
    public static ContainerInfo of(List<Mount> mounts) {
        return new ContainerInfo(Type.MESOS, null, false, false, List.of(), null, List.of(), mounts, null);
    }

    /** Whether it is not on the network of the host. */
    public boolean hasOwnNetwork() {
        return network != null && network.mode() != Network.Mode.HOST;
    }

    /** The same in a network. */
    public ContainerInfo in(Network other, List<PortMapping> ports) {
        return new ContainerInfo(type, image, forcePull, privileged, parameters, other, ports, mounts, hostname);
    }

    /** The same with other mounts. */
    public ContainerInfo withMounts(List<Mount> others) {
        return new ContainerInfo(
                type, image, forcePull, privileged, parameters, network, portMappings, others, hostname);
    }

    /** An option for the engine's command line. */
    public record Parameter(String key, String value) {}

    /**
     * A network.
     *
     * @param mode the network mode
     * @param name the name of a {@link Mode#USER} network
     */
    public record Network(Mode mode, @Nullable String name) {
        /** The network mode. */
        public enum Mode {
            HOST,
            BRIDGE,
            NONE,
            USER
        }
    }

    /**
     * Forwards a host port to the container.
     *
     * @param protocol {@code tcp} or {@code udp}
     */
    public record PortMapping(int hostPort, int containerPort, String protocol) {}

    /**
     * A folder in the container.
     *
     * @param containerPath its path in the container
     * @param source what is mounted
     */
    public record Mount(String containerPath, boolean readOnly, Source source) {}

    /** The source of a mounted folder. */
    public sealed interface Source {
        /** A folder or file of the host. */
        record HostPath(String path) implements Source {}

        /**
         * A volume that tasks of several frameworks can mount. Only the masters' own frameworks may ask for one.
         *
         * @param name its full name
         * @param owner the framework in whose folder it is
         * @param disk the root of the further disk that it is on
         * @param engine the volume of the engine that has its data, in place of a folder
         * @param exclusive whether the task is its only writer, so that its user may own all files
         */
        record Named(
                String name,
                String owner,
                String id,
                long sizeMb,
                @Nullable String disk,
                @Nullable String engine,
                boolean exclusive)
                implements Source {}

        /** A volume of the engine. */
        record EngineVolume(String driver, String name, Map<String, String> options) implements Source {
            /** Copies the map. */
            public EngineVolume {
                options = Map.copyOf(options);
            }
        }

        /**
         * A folder that all tasks of a {@link TaskGroup} share.
         *
         * @param volume the id of the framework's persistent volume that it is; without one it is deleted when they end
         * @param disk the root of the further disk with that volume
         */
        record GroupFolder(
                String path,
                @Nullable String volume,
                @Nullable String disk) implements Source {
            /** One that is deleted when the tasks end. */
            public GroupFolder(String path) {
                this(path, null, null);
            }
        }
    }
}
