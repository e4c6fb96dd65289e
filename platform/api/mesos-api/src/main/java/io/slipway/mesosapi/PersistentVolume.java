package io.slipway.mesosapi;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import org.jspecify.annotations.Nullable;

/**
 * A folder on an agent that is kept when the task ends. In JSON it is a {@code disk} resource with {@code
 * disk.persistence.id} and {@code disk.volume.container_path}.
 *
 * @param persistenceId its id, unique on the agent for the framework
 * @param containerPath its path relative to the task's sandbox, without slashes
 * @param sizeMb MiB; part of the task's disk resource, which must be at least the sum of its volumes
 */
public record PersistentVolume(String persistenceId, String containerPath, long sizeMb) {
    /** The entry for it among {@code resources}; null if there is none, as for a volume that was not created. */
    public @Nullable Resource in(Resources resources) {
        for (Resource resource : resources) {
            Traits.Volume volume = resource.traits().volume();
            if (volume != null && volume.id().equals(persistenceId)) {
                return resource;
            }
        }
        return null;
    }
}
