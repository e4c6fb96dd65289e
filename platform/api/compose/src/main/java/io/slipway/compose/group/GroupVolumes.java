package io.slipway.compose.group;

import io.slipway.client.Volumes.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The volumes that a cluster has for a group.
 *
 * @param known also those of removed apps
 * @param coming the full names that get earlier data before the group is released
 * @param inLima whether its engine runs in a machine of Lima, where only named volumes keep the owners of files
 */
public record GroupVolumes(List<Volume> known, Set<String> coming, boolean inLima) {
    /** Those of a new cluster. */
    public static final GroupVolumes NONE = new GroupVolumes(List.of(), Set.of(), false);

    /** Returns a copy in which these names exist too. */
    public GroupVolumes with(Set<String> names) {
        return new GroupVolumes(known, names, inLima);
    }

    /** Whether a volume has this full name, or is about to. */
    public boolean has(String name) {
        return coming.contains(name)
                || known.stream().anyMatch(one -> one.names().contains(name));
    }

    /** The persistent volume that the first instance of an app has at this path. */
    public Optional<Volume> own(String app, String path) {
        return known.stream()
                .filter(one -> one.app().equals(app)
                        && one.path().equals(path)
                        && one.instance().equals(Optional.of(0L)))
                .findFirst();
    }
}
