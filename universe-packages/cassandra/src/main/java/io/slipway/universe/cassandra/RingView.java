package io.slipway.universe.cassandra;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.Instance;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The cluster as one of its nodes sees it.
 *
 * @param unreachable members that do not answer, as {@code address:storage port}
 * @param hostIds the ids of all members
 * @param racks the racks of all members
 * @param autoRepair {@link AutoRepair} of the cluster
 * @param members the racks of the members by {@code address:storage port}, without nodes that have not joined
 *     completely
 * @param changing nodes that join, leave or move, as {@code address:storage port}
 */
record RingView(
        List<String> unreachable,
        Set<String> hostIds,
        Set<String> racks,
        boolean autoRepair,
        Map<String, String> members,
        List<String> changing) {
    /** The path at a node's port for health checks. */
    static final String PATH = "/ring";

    private static final int TIMEOUT_SECONDS = 20;
    private static final int MAX_COPIES = 3;

    /** Copies. */
    RingView {
        unreachable = List.copyOf(unreachable);
        hostIds = Set.copyOf(hostIds);
        racks = Set.copyOf(racks);
        members = Map.copyOf(members);
        changing = List.copyOf(changing);
    }

    /** A view that knows nothing but the racks. */
    static RingView ofRacks(Set<String> racks) {
        return new RingView(List.of(), Set.of(), racks, false, Map.of(), List.of());
    }

    /** The view of {@code node}. @throws DiscoveryException if it does not respond */
    static RingView of(Instance node) {
        return ask(node, HttpRequest.get(PATH));
    }

    /**
     * Makes {@code node} look for members whose data is lost, and remove them. It checks this itself.
     *
     * @param member the lost member found here
     */
    static void removeLost(Instance node, String member) {
        ask(node, HttpRequest.json("POST", PATH, member));
    }

    private static RingView ask(Instance node, HttpRequest request) {
        String address = "http://" + node.host() + ":" + node.port("health").orElse(0);
        try {
            HttpResponse.Full answer =
                    new NetworkTransport(URI.create(address)).send(request).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (answer.status() == 200) {
                return parse(Json.parse(answer.text()));
            }
            throw new DiscoveryException("node " + node.index() + " does not report lost members: " + answer.text());
        } catch (ExecutionException | TimeoutException e) {
            throw new DiscoveryException("node " + node.index() + " does not answer at " + address + PATH + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DiscoveryException("interrupted");
        }
    }

    private static RingView parse(Json json) {
        Map<String, String> members = new TreeMap<>();
        json.get("members").fields().forEach((member, rack) -> members.put(member, rack.text("")));
        return new RingView(
                json.get("unreachable").texts(),
                new TreeSet<>(json.get("hostIds").texts()),
                new TreeSet<>(json.get("racks").texts()),
                json.get("autoRepair").flag(false),
                members,
                json.get("changing").texts());
    }

    Json json() {
        Json byMember = Json.object();
        for (Map.Entry<String, String> member : new TreeMap<>(members).entrySet()) {
            byMember = byMember.with(member.getKey(), member.getValue());
        }
        return Json.object()
                .with("unreachable", Json.texts(unreachable))
                .with("hostIds", Json.texts(List.copyOf(new TreeSet<>(hostIds))))
                .with("racks", Json.texts(List.copyOf(new TreeSet<>(racks))))
                .with("autoRepair", autoRepair)
                .with("members", byMember)
                .with("changing", Json.texts(changing));
    }

    /**
     * The replication factor for which a joining node allocates its tokens. Cassandra refuses one that is greater than
     * the number of racks, if there are several and the node's rack is one of them.
     *
     * @param wanted the replication factor for the size of the cluster
     */
    int copiesForTokens(String rack, int wanted) {
        int copies = Math.min(MAX_COPIES, wanted);
        return racks.contains(rack) && racks.size() > 1 ? Math.min(copies, racks.size()) : copies;
    }
}
