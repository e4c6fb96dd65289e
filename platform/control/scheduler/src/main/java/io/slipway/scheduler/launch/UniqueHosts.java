package io.slipway.scheduler.launch;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.placement.Node;
import io.slipway.resources.Attributes;
import io.slipway.scheduler.instance.VolumeLocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of the label {@link ServiceLabels#UNIQUE_HOSTS}. Pure. */
public final class UniqueHosts {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]+){3}");
    private static final Set<String> HOST_FIELDS = Set.of("hostname", "@hostname");

    private UniqueHosts() {}

    /**
     * Whether new data of the app needs a host that has none of it. Not so on a cluster of one machine, which is for
     * trials; if the app has a constraint of its own for hosts; and if its instances share a host already, because it
     * was installed on too few.
     */
    public static boolean applies(
            RunSpec app, Collection<VolumeLocation> volumes, Supplier<Stream<String>> agentHosts) {
        if (!Labels.named(ServiceLabels.UNIQUE_HOSTS).isOn(app.labels())
                || app.constraints().stream().anyMatch(constraint -> HOST_FIELDS.contains(constraint.field()))
                || agentHosts.get().allMatch(host -> LOOPBACK.matcher(host).matches())) {
            return false;
        }
        List<String> hosts =
                homes(app, volumes).stream().map(VolumeLocation::hostname).toList();
        return Set.copyOf(hosts).size() == hosts.size();
    }

    /** The nodes of running instances, and those to which others will return. */
    public static List<Node> taken(RunSpec app, Collection<VolumeLocation> volumes, List<Node> running) {
        List<Node> nodes = new ArrayList<>(running);
        for (VolumeLocation home : homes(app, volumes)) {
            if (running.stream().noneMatch(node -> node.agentId().equals(home.agentId()))) {
                nodes.add(new Node(home.agentId(), home.hostname(), Attributes.NONE));
            }
        }
        return nodes;
    }

    /** One volume of each instance that has data. */
    private static Collection<VolumeLocation> homes(RunSpec app, Collection<VolumeLocation> volumes) {
        Map<Integer, VolumeLocation> byIndex = new HashMap<>();
        volumes.stream()
                .filter(volume -> !volume.doomed() && volume.index() < app.instances())
                .forEach(volume -> byIndex.put(volume.index(), volume));
        return byIndex.values();
    }
}
