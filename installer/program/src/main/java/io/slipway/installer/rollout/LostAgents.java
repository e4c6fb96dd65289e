package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.Nodes;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.steps.RestoreSteps;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The agents that were lost with the masters: their hosts are fresh, or the operator has replaced them. */
public final class LostAgents {
    /** Their addresses, until the masters know. An interrupted restore cannot find them again. */
    private static final String FILE = "restore-gone";

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);

    private final MasterReplacement.Setting cluster;
    private final List<HostSpec> listed;
    private final List<HostSpec> replaced;
    private final Map<HostSpec, RestoreSteps.Remains> remains;

    /** Looks at the hosts. */
    LostAgents(MasterReplacement.Setting cluster, List<HostSpec> replaced) {
        this.cluster = cluster;
        this.replaced = replaced;
        this.listed =
                cluster.inventory().hosts().stream().filter(HostSpec::runsTasks).toList();
        this.remains = new LostState(cluster)
                .survey(Stream.concat(listed.stream(), replaced.stream()).toList());
    }

    /** @throws RolloutException if a replaced agent still has its state */
    void check() {
        for (HostSpec host : replaced) {
            RestoreSteps.Remains there = remains.get(host);
            if (there != null && there.hasAgent() && cluster.state().clusterId().equals(Optional.of(there.cluster()))) {
                throw new RolloutException("the agent " + host.address()
                        + " is left out, but still has its tasks and volumes. No host was changed."
                        + " Name it too; 'slipway install remove-node' can remove it after the restore.");
            }
        }
    }

    /** The highest epoch that a surviving agent has served. */
    long epoch() {
        return remains.values().stream()
                .mapToLong(RestoreSteps.Remains::epoch)
                .max()
                .orElse(0);
    }

    /** Whether no agent has survived, so that there are no tasks to wait for. */
    boolean areAll() {
        return listed.stream().allMatch(this::isFresh);
    }

    private boolean isFresh(HostSpec host) {
        return Optional.ofNullable(remains.get(host))
                .filter(there -> !there.hasAgent())
                .isPresent();
    }

    /** Called before hosts are changed and their addresses are saved anew. */
    void remember() {
        Stream<String> found = Stream.concat(listed.stream().filter(this::isFresh), replaced.stream())
                .map(this::address);
        Set<String> all = found.collect(Collectors.toCollection(TreeSet::new));
        List<String> present = listed.stream().map(this::address).toList();
        remembered().stream().filter(address -> !present.contains(address)).forEach(all::add);
        cluster.state().write(FILE, String.join("\n", all));
    }

    private String address(HostSpec host) {
        return KnownAddresses.node(cluster.state(), host).address();
    }

    private List<String> remembered() {
        return cluster.state().read(FILE).orElse("").lines().toList();
    }

    /**
     * Marks them as gone, which keeps the records of their volumes, and revokes their certificates.
     *
     * @return what the operator should know
     */
    List<String> markGone(HostSpec master) {
        List<String> lost = remembered();
        Set<String> marked = new TreeSet<>();
        Poller.until(cluster.clock(), ANSWER_LIMIT, "the lost agents to be marked as gone", () -> {
            Nodes nodes = cluster.cluster().at(master).nodes();
            for (Node agent : nodes.all()) {
                if (lost.contains(agent.hostname())
                        && agent.json().get("absent").text().isPresent()) {
                    boolean unused = nodes.revoke(agent.hostname());
                    nodes.remove(agent.id());
                    marked.add(agent.hostname());
                }
            }
            return Optional.empty();
        });
        cluster.state().write(FILE, "");
        return marked.isEmpty()
                ? List.of()
                : List.of("The former agents on " + String.join(", ", marked) + " are marked as gone.");
    }

    /** The next step if the restored cluster has lost volumes. */
    public static Optional<String> adviceOnVolumes(MasterReplacement.Setting cluster) {
        try {
            long lost =
                    cluster
                            .cluster()
                            .answering(cluster.inventory().masters())
                            .volumes()
                            .list("/", false)
                            .volumes()
                            .stream()
                            .filter(volume -> volume.state().equals("lost"))
                            .count();
            return lost == 0
                    ? Optional.empty()
                    : Optional.of("The cluster has lost " + Format.count(lost, "volume")
                            + ", and instances wait for their data. Log in, then run:"
                            + " slipway backup volume restore --lost");
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            return Optional.of(
                    "The volumes could not be listed (" + e.getMessage() + "); check 'slipway volume list'.");
        }
    }
}
