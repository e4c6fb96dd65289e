package io.slipway.topology.network.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides who may connect to one task. The rules of the kernel and the explanations for users both come from here. */
public final class Audience {
    private final NetworkPlan plan;
    private final Tenant tenant;
    private final int id;
    private final boolean closed;
    private final List<Share> shares;

    /** Judges as if teams and ports were closed. A task whose user the plan does not have yet counts as a team's. */
    public Audience(NetworkPlan plan, Tenant tenant) {
        this.plan = plan;
        this.tenant = tenant;
        int own = tenant.uid() > 0
                ? Party.idOf(tenant.uid())
                : plan.party(tenant.path())
                        .filter(Party::team)
                        .map(Party::id)
                        .orElse(tenant.image() || !tenant.isOnHost() ? Party.OPERATOR : Party.NODE);
        this.id = own;
        this.closed = plan.party(own).map(Party::team).orElse(tenant.uid() > 0);
        // The tasks of previews have another id than the team that shares their path.
        int team = plan.party(own)
                .flatMap(party -> plan.party(party.name().split(":", 2)[0]))
                .map(Party::id)
                .orElse(own);
        this.shares = plan.shares().stream()
                .filter(share -> share.owner() == (closed ? team : 0))
                .filter(share -> (closed && share.path().lastIndexOf('/') == 0) || tenant.isWithin(share.path()))
                .toList();
    }

    /** Returns the id that the task's own connections carry. */
    public int id() {
        return id;
    }

    /** Returns whether the task belongs to a team. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns its declared ports, and for a network of its own also those that shares name. */
    public List<Tenant.Port> ports() {
        return Stream.concat(
                        tenant.ports().stream(),
                        shares.stream()
                                .flatMap(share -> share.ports().stream())
                                .filter(word -> !tenant.isOnHost() && word.matches("[0-9]{1,5}"))
                                .filter(word -> tenant.ports().stream().noneMatch(port -> port.isCalled(word)))
                                .map(word -> Tenant.Port.undeclared(Integer.parseInt(word))))
                .distinct()
                .toList();
    }

    /** Returns the ids that may connect to a port, beside that of nodes. */
    public List<Integer> senders(Tenant.Port port) {
        return Stream.concat(
                        Stream.of(id, Party.OPERATOR, Party.OUTSIDE),
                        plan.parties().stream().map(Party::id))
                .distinct()
                .filter(sender -> reason(sender, port).isPresent())
                .toList();
    }

    /** Returns why a sender may connect to a port; empty if it may not. */
    public Optional<String> reason(int sender, Tenant.Port port) {
        if (sender == Party.OUTSIDE && (!closed || plan.settings().teams() == TeamMode.OPEN)) {
            return opening(port);
        } else if (!closed) {
            return Optional.of("it belongs to no team");
        } else if (sender == id) {
            return Optional.of("both belong to the same team");
        } else if (sender == Party.NODE) {
            return Optional.of("nodes and their unconfined processes reach all tasks");
        } else if (tenant.isOnHost() && port.host() == 0) {
            return Optional.empty();
        } else if (port.published()) {
            return Optional.of("the port is public");
        } else if (port.routed() && plan.proxies().contains(sender)) {
            return Optional.of("the port has a route at a load balancer");
        } else if (port.scraped() && plan.monitors().contains(sender)) {
            return Optional.of("the port has metrics");
        }
        return share(sender, port);
    }

    /** Returns why closed ports let machines outside through; empty if they do not. A closed team can still refuse. */
    public Optional<String> opening(Tenant.Port port) {
        boolean undeclared = tenant.isOnHost() && port.host() == 0;
        if (plan.settings().ports().opens(undeclared ? port.inside() : port.host())) {
            return Optional.of("an admin has opened the port on all agents");
        } else if (undeclared) {
            return Optional.of("edge and unconfined processes choose their own ports")
                    .filter(any -> !tenant.image()
                            && (tenant.uid() == 0 || plan.proxies().contains(id)));
        }
        return port.published() ? Optional.of("the port is public") : share(Party.OUTSIDE, port);
    }

    private Optional<String> share(int sender, Tenant.Port port) {
        return shares.stream()
                .filter(share -> share.admits(sender, port))
                .findFirst()
                .map(share -> share.path() + " is shared with " + share.with());
    }
}
