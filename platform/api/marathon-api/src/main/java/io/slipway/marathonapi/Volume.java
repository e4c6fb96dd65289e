package io.slipway.marathonapi;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A volume of a container. */
public sealed interface Volume {
    /** Its path in the container. */
    String containerPath();

    /**
     * A folder of the host.
     *
     * @param readOnly whether its mode is RO, not RW
     */
    record Host(String containerPath, String hostPath, boolean readOnly) implements Volume {}

    /**
     * A folder on the agent that is kept when the task ends.
     *
     * @param containerPath a name in the sandbox, or an absolute path in a container with an image
     * @param type the kind of disk
     * @param size size in MiB
     * @param maxSize maximum size in MiB, for mount disks
     * @param profileName the disk profile
     * @param constraints on the disk's path
     * @param absolute follows from the path
     */
    record Persistent(
            String containerPath,
            DiskType type,
            long size,
            @Nullable Long maxSize,
            @Nullable String profileName,
            List<Constraint> constraints,

            boolean absolute)
            implements Volume {
        /** Copies the list. The path identifies the data, so surplus slashes are removed from it. */
        public Persistent {
            constraints = List.copyOf(constraints);
            absolute = containerPath.startsWith("/");
            containerPath = absolute ? containerPath.replaceAll("/+", "/").replaceFirst("(.)/$", "$1") : containerPath;
        }

        /** With the fields of the API. */
        public Persistent(
                String containerPath,
                DiskType type,
                long size,
                @Nullable Long maxSize,
                @Nullable String profileName,
                List<Constraint> constraints) {
            this(containerPath, type, size, maxSize, profileName, constraints, false);
        }
    }

    /**
     * A volume of an external storage provider.
     *
     * @param readOnly whether its mode is RO, not RW
     * @param size size in GiB
     */
    record External(
            String containerPath,
            boolean readOnly,
            String provider,
            @Nullable String name,
            @Nullable Integer size,
            Map<String, String> options,
            boolean shared)
            implements Volume {
        /** Copies the map. */
        public External {
            options = Copies.of(options);
        }

        /** Its driver; empty for the engine's default. */
        public String driver() {
            return options.getOrDefault("dvdi/driver", options.getOrDefault("driver", ""));
        }

        /** Whether its data is a folder of the engine, of which each node has its own. */
        public boolean isLocal() {
            return driver().isEmpty()
                    || (driver().equals("local")
                            && !options.containsKey("dvdi/device")
                            && !options.containsKey("device"));
        }
    }

    /**
     * A file with a secret.
     *
     * @param secret name of the secret in the app
     */
    record Secret(String containerPath, String secret) implements Volume {}

    /** A volume that has a name in a group. */
    record Named(String containerPath, boolean readOnly, NamedVolume volume) implements Volume {
        /** Whether the task writes to it, and expects to be the only one. */
        public boolean isExclusive() {
            return !readOnly && !volume.shared();
        }
    }

    /** The kinds of disks. */
    enum DiskType {
        ROOT,
        PATH,
        MOUNT;

        /** The name in the API. */
        public String text() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }
}
