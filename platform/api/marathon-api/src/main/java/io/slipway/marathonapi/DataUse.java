package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The data that the tasks of a definition use, besides the persistent volumes that only their instance has. Pure.
 *
 * @param named the sizes in MiB of the volumes that it mounts by name, by their full names
 * @param ownNames the full names of its persistent volumes that have one, by their paths
 * @param engineVolumes the names of its external volumes that exist on one node only
 * @param leftBehind the host paths and local external volumes whose content it would lack on another node; empty if
 *     it has persistent or named volumes, which decide its node
 * @param exclusive the volumes that it must not write while another exclusive writer may run
 */
public record DataUse(
        Map<String, Long> named,
        Map<String, String> ownNames,
        Set<String> engineVolumes,
        Set<String> leftBehind,
        Set<String> exclusive) {
    /** Of a definition without any. */
    public static final DataUse NONE = new DataUse(Map.of(), Map.of(), Set.of(), Set.of(), Set.of());

    /** The label with which nothing counts as {@link #leftBehind}. */
    public static final String MOVABLE_LABEL = "SLIPWAY_MOVABLE";

    /** With the name of a volume in a Compose file, the label that has the path of its persistent volume. */
    public static final String NAME_LABEL = "SLIPWAY_COMPOSE_VOLUME_";

    /** What the Filesystem Hierarchy Standard gives to the machine itself, or declares to be temporary. */
    private static final Pattern OF_MACHINE =
            Pattern.compile("/|/(dev|proc|sys|run|tmp|etc|usr/bin|lib/modules|var/(run|tmp|log|cache|lock))(/.*)?");

    /** Reads a definition. */
    public static DataUse of(RunSpec spec) {
        DataUse use = read(spec);
        return use.leftBehind.isEmpty() || (!spec.isResident() && use.named.isEmpty())
                ? use
                : new DataUse(use.named, use.ownNames, use.engineVolumes, Set.of(), use.exclusive);
    }

    /** Whether its tasks may write data that outlasts them. */
    public static boolean isWrittenBy(RunSpec spec) {
        return spec.isResident() || volumes(spec).stream().anyMatch(DataUse::isWritten);
    }

    private static boolean isWritten(Volume volume) {
        return volume instanceof Volume.Host host
                ? !host.readOnly() && host.hostPath().startsWith("/") && !isOfMachine(host.hostPath())
                : (volume instanceof Volume.Named named && !named.readOnly())
                        || (volume instanceof Volume.External external && !external.readOnly());
    }

    /** Whether a path of a node or an image is one that programs keep no data in. */
    public static boolean isOfMachine(String path) {
        return OF_MACHINE.matcher(path).matches();
    }

    /** As {@link #leftBehind}, also for a definition whose volumes decide its node. */
    public static Set<String> leftByMove(RunSpec spec) {
        return read(spec).leftBehind;
    }

    private static DataUse read(RunSpec spec) {
        List<Volume> volumes = volumes(spec);
        if (volumes.isEmpty()) {
            return NONE;
        }
        DataUse use = new DataUse(new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        volumes.forEach(volume -> use.add(spec, volume));
        if (spec.scheduling().everyNode() || Labels.named(MOVABLE_LABEL).isOn(spec.labels())) {
            use.leftBehind.clear();
        }
        return use;
    }

    private void add(RunSpec spec, Volume volume) {
        PathId group = spec.id().parent();
        if (volume instanceof Volume.Named mount) {
            String name = NamedVolume.fullName(group, mount.volume().name());
            named.merge(name, mount.volume().size(), Math::max);
            if (mount.isExclusive()) {
                exclusive.add(name);
            }
        } else if (volume instanceof Volume.Host host) {
            if (!host.readOnly() && host.hostPath().startsWith("/") && !isOfMachine(host.hostPath())) {
                leftBehind.add(host.hostPath());
            }
        } else if (volume instanceof Volume.External external) {
            addExternal(spec, external);
        } else if (volume instanceof Volume.Persistent) {
            spec.labels().forEach((label, path) -> {
                if (label.startsWith(NAME_LABEL)
                        && !label.contains("/")
                        && path.replaceFirst("/+$", "").equals(volume.containerPath())) {
                    ownNames.put(
                            volume.containerPath(), NamedVolume.fullName(group, label.substring(NAME_LABEL.length())));
                }
            });
        }
    }

    private void addExternal(RunSpec spec, Volume.External volume) {
        String name = Objects.requireNonNullElse(volume.name(), "");
        if (volume.isLocal()) {
            engineVolumes.add(name);
            leftBehind.add(name);
        }
        boolean single = spec.instances() <= 1
                && spec.autoscale() == null
                && !spec.scheduling().everyNode();
        if (single && !volume.shared() && !volume.readOnly()) {
            // Another app's local volume of the same name may be on another node.
            exclusive.add("external volume " + name + (volume.isLocal() ? " of " + spec.id() : ""));
        }
    }

    /** Those of a pod are given as an app would have them. */
    private static List<Volume> volumes(RunSpec spec) {
        if (spec instanceof AppDefinition app) {
            return app.container() == null ? List.of() : app.container().volumes();
        }
        PodDefinition pod = (PodDefinition) spec;
        List<Volume> all = new ArrayList<>();
        for (PodDefinition.PodVolume volume : pod.volumes()) {
            pod.containers().stream()
                    .flatMap(one -> one.mounts().stream())
                    .filter(mount -> mount.name().equals(volume.name()))
                    .forEach(mount -> {
                        if (volume instanceof PodDefinition.PodVolume.Host host) {
                            all.add(new Volume.Host(mount.path(), host.path(), mount.readOnly()));
                        } else if (volume instanceof PodDefinition.PodVolume.Named kept) {
                            all.add(new Volume.Named(mount.path(), mount.readOnly(), kept.volume()));
                        }
                    });
        }
        return all;
    }

    /** Whether two instances must never run at once. */
    public boolean writesAlone() {
        return !exclusive.isEmpty();
    }

    /** Whether new instances have to go where earlier ones ran. */
    public boolean bindsToNodes() {
        return !named.isEmpty() || !leftBehind.isEmpty();
    }
}
