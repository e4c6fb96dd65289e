package io.slipway.topology.network.kernel;

import io.slipway.mesosapi.SubordinateIds;
import io.slipway.topology.network.plan.Audience;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.TeamMode;
import io.slipway.topology.network.plan.Tenant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Fills the sets and maps of {@code filter.nft}. They name no task of another agent. */
final class FilterElements {
    private final Site site;
    private final Map<String, Set<String>> elements = new TreeMap<>();
    private final Set<Integer> teams = new TreeSet<>();

    FilterElements(Site site) {
        this.site = site;
        site.others().forEach(peer -> add("set peers", peer.address()));
        site.plan().masters().forEach(master -> add("set masters", master));
        site.plan().controlPorts().forEach(port -> add("set control", String.valueOf(port)));
        site.plan().parties().forEach(party -> addUser(party.uid(), party.team()));
        site.engineCgroups().forEach((path, inode) -> add("set engine", '"' + path + "\" comment \"" + inode + '"'));
        site.residents().forEach(this::addTask);
    }

    Map<String, Set<String>> all() {
        return elements;
    }

    /** Returns the ids that need a chain. */
    Set<Integer> teams() {
        return teams;
    }

    private void add(String set, String element) {
        elements.computeIfAbsent(set, any -> new HashSet<>()).add(element);
    }

    private String mark(int sender) {
        return Marks.inside(site.mode(), sender);
    }

    /** With the ids that the steps of its image builds have, which would otherwise count as the node. */
    private void addUser(int uid, boolean closed) {
        Optional<SubordinateIds> range = SubordinateIds.of(uid);
        range.ifPresent(ids -> add("map user_senders", ids.first() + " : " + mark(Party.idOf(uid))));
        add("map user_senders", uid + " : " + mark(Party.idOf(uid)));
        if (!site.plan().proxies().contains(Party.idOf(uid))) {
            add("set private_users", String.valueOf(uid));
            range.ifPresent(ids -> add("set private_users", String.valueOf(ids.first())));
        }
        if (closed) {
            teams.add(Party.idOf(uid));
            add("map user_servers", uid + " : goto team_" + Party.idOf(uid));
            range.ifPresent(ids -> add("map user_servers", ids.first() + " : goto team_" + Party.idOf(uid)));
        }
    }

    private void addTask(Resident task) {
        Audience audience = new Audience(site.plan(), task.tenant());
        if (task.tenant().uid() > 0) {
            addUser(task.tenant().uid(), audience.isClosed());
        }
        if (!task.address().isEmpty()) {
            add("set containers", task.address());
            add("set itself", task.address() + " . " + task.address());
            add("map address_senders", task.address() + " : " + mark(audience.id()));
        } else if (!task.cgroup().isEmpty() && !site.engineCgroups().isEmpty()) {
            add("map cgroup_senders", '"' + task.cgroup() + "\" : " + mark(audience.id()));
            if (audience.isClosed()) {
                add("map cgroup_servers", '"' + task.cgroup() + "\" : goto team_" + audience.id());
            }
        }
        if (audience.isClosed() && site.mode() != TeamMode.OPEN) {
            guard(task.address(), audience);
        }
        if (site.ports() != TeamMode.OPEN) {
            guardFromOutside(task.address(), audience);
        }
    }

    private void guardFromOutside(String address, Audience audience) {
        for (Tenant.Port port : audience.ports()) {
            boolean open = audience.opening(port).isPresent();
            if (port.host() > 0) {
                add(open ? "set public_ports" : "set private_ports", String.valueOf(port.host()));
            } else if (open && !address.isEmpty()) {
                add("set public_places", address + " . " + port.inside());
            }
        }
    }

    private void guard(String address, Audience audience) {
        if (!address.isEmpty()) {
            add("set closed_addresses", address);
            marks(audience, Tenant.Port.undeclared(0))
                    .forEach(mark -> add("set address_guests", mark + " . " + address));
        }
        for (Tenant.Port port : audience.ports()) {
            if (port.host() > 0) {
                add("set closed_ports", String.valueOf(port.host()));
                marks(audience, port).forEach(mark -> add("set port_guests", mark + " . " + port.host()));
            }
            if (!address.isEmpty()) {
                marks(audience, port)
                        .forEach(mark -> add("set place_guests", mark + " . " + address + " . " + port.inside()));
            }
        }
    }

    private Stream<String> marks(Audience audience, Tenant.Port port) {
        return audience.senders(port).stream().flatMap(sender -> Marks.all(site.mode(), sender).stream());
    }
}
