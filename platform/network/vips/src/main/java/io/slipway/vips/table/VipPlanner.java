package io.slipway.vips.table;

import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.ShortNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next table. A service keeps a virtual IP for as long as it claims it, and a wrong label affects no
 * other.
 *
 * @param networks where labels with an address may have it
 * @param dnsName turns a text into a part of a name in DNS
 */
public record VipPlanner(List<String> networks, UnaryOperator<String> dnsName) {
    private static final List<String> RESERVED =
            List.of("0.0.0.0/8", Vip.NAMED + "0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3");
    private static final int NAME_MAX = 200;
    private static final int PORT_MAX = 65_535;
    private static final Comparator<Backend> ORDER =
            Comparator.comparing(Backend::task).thenComparing(Backend::place);

    /** Copies the list. */
    public VipPlanner {
        networks = List.copyOf(networks);
    }

    /**
     * Unchanged virtual IPs are those of {@code before}.
     *
     * @param nodes the addresses of masters and agents
     * @param unheard the backends of {@code before} that stay without a claim, because their agents may not be back yet
     */
    public VipTable plan(VipTable before, List<Claim> claims, Set<String> nodes, Predicate<Backend> unheard) {
        Round round = new Round(before, nodes);
        claims.forEach(round::claim);
        before.vips()
                .values()
                .forEach(vip -> vip.backends().stream().filter(unheard).forEach(backend -> round.keep(vip, backend)));
        return round.table();
    }

    /** What one service asks for. */
    private record Bid(Vip vip, String label, Map<String, Backend> backends) {}

    private final class Round {
        private final VipTable before;
        private final Set<String> nodes;
        private final NamedAddresses addresses;
        private final Map<List<String>, Optional<Bid>> byLabel = new HashMap<>();
        private final Map<String, SortedMap<String, Bid>> byKey = new HashMap<>();
        private final Set<VipTable.Problem> problems = new TreeSet<>(Comparator.comparing(VipTable.Problem::toString));

        Round(VipTable before, Set<String> nodes) {
            this.before = before;
            this.nodes = nodes;
            this.addresses = new NamedAddresses(before);
        }

        void claim(Claim claim) {
            Optional<Bid> bid = byLabel.computeIfAbsent(
                    List.of(claim.owner(), claim.label(), claim.protocol()), any -> read(claim));
            Backend backend = claim.backend();
            if (bid.isEmpty() || backend == null) {
                return;
            }
            if (backend.port() == 0 && !bid.get().vip().isWhole()) {
                refuse(claim, "its port is only in the container; give it a hostPort, such as 0");
            } else if (backend.port() < 0 || backend.port() > PORT_MAX) {
                refuse(claim, "a task announces the port " + backend.port() + ", which does not exist");
            } else if (backend.ip().isEmpty()) {
                refuse(claim, "the agent of a task has no IPv4 address");
            } else {
                bid.get().backends().put(backend.task() + " " + backend.port(), backend);
            }
        }

        void keep(Vip vip, Backend backend) {
            bid(vip, vip.place()).backends().putIfAbsent(backend.task() + " " + backend.port(), backend);
        }

        private Bid bid(Vip vip, String label) {
            return byKey.computeIfAbsent(vip.key(), any -> new TreeMap<>())
                    .computeIfAbsent(vip.owner(), any -> new Bid(vip, label, new HashMap<>()));
        }

        private void refuse(Claim claim, String reason) {
            problems.add(new VipTable.Problem(claim.owner(), claim.label(), reason));
        }

        private Optional<Bid> read(Claim claim) {
            try {
                boolean inGroup = VipLabel.isInGroup(claim.label());
                if (inGroup && claim.protocol().equals(Vip.ANY) && claim.label().endsWith(":*")) {
                    String whole = shortName(
                            claim.label()
                                    .substring(
                                            VipLabel.IN_GROUP.length(),
                                            claim.label().length() - 2),
                            claim.framework());
                    return Optional.of(bid(
                            new Vip(whole, addresses.of(whole), Vip.ANY, 0, claim.owner(), List.of()), claim.label()));
                }
                VipLabel label = VipLabel.parse(claim.label().substring(inGroup ? VipLabel.IN_GROUP.length() : 0));
                String protocol =
                        claim.protocol().isEmpty() ? "tcp" : claim.protocol().toLowerCase(Locale.ROOT);
                require(List.of("tcp", "udp").contains(protocol), "the protocol of its port is neither tcp nor udp");
                String name = inGroup
                        ? shortName(label.target(), claim.framework())
                        : label.isAddress() ? "" : name(label.target(), claim.framework());
                String address = name.isEmpty() ? allowed(label.target()) : addresses.of(name);
                return Optional.of(
                        bid(new Vip(name, address, protocol, label.port(), claim.owner(), List.of()), claim.label()));
            } catch (IllegalArgumentException e) {
                refuse(claim, String.valueOf(e.getMessage()));
                return Optional.empty();
            }
        }

        private String name(String target, String framework) {
            String own = dnsName.apply(target);
            require(!own.isEmpty() && !framework.isEmpty(), "its name or its framework's has no ASCII letter or digit");
            require(
                    own.length() + framework.length() <= NAME_MAX,
                    "its name and its framework's have more than " + NAME_MAX + " characters");
            require(!("." + framework).endsWith(ShortNames.SUFFIX), "the name of its framework is that of short names");
            return own + "." + framework;
        }

        private static String shortName(String name, String domain) {
            require(
                    !domain.isEmpty(),
                    "only apps and pods in a group have short names, and none that ends with the name of a"
                            + " subgroup; use an id such as /shop/db");
            require(ShortNames.isValid(name), "a short name has up to 80 lower-case letters, digits, '_', '-' and '.'");
            return name + "." + domain;
        }

        private String allowed(String address) {
            if (address.equals("127.0.0.1")
                    && !nodes.isEmpty()
                    && nodes.stream().allMatch(node -> node.startsWith("127."))) {
                return address; // a published port of a cluster on one machine, where any task could listen as well
            }
            require(
                    RESERVED.stream().noneMatch(network -> Cidr.of(network).overlaps(Cidr.of(address))),
                    "this address is reserved; use a name, such as /web:80");
            require(!nodes.contains(address), "this is the address of a node; use a name, such as /web:80");
            require(
                    networks.stream().anyMatch(network -> Cidr.of(network).overlaps(Cidr.of(address))),
                    "this address is not in the masters' setting vip-networks; add it there, or use a name");
            return address;
        }

        VipTable table() {
            PersistentMap<String, Vip> vips = before.vips();
            for (String key : before.vips().keySet()) {
                vips = byKey.containsKey(key) ? vips : vips.without(key);
            }
            for (Map.Entry<String, SortedMap<String, Bid>> bids : byKey.entrySet()) {
                Vip old = before.vips().get(bids.getKey());
                Vip next = award(bids.getValue(), old);
                vips = next.equals(old) ? vips : vips.with(next.key(), next);
            }
            return new VipTable(vips, List.copyOf(problems));
        }

        private Vip award(SortedMap<String, Bid> bids, @Nullable Vip old) {
            String owner = old != null && bids.containsKey(old.owner()) ? old.owner() : bids.firstKey();
            Bid winner = Objects.requireNonNull(bids.remove(owner));
            bids.forEach((other, bid) -> problems.add(new VipTable.Problem(
                    other, bid.label(), bid.vip().key() + " belongs to " + owner + "; choose another name or port")));
            Map<String, Integer> wereReady = old == null
                    ? Map.of()
                    : old.backends().stream()
                            .filter(backend -> backend.state() == Backend.State.READY)
                            .collect(Collectors.toMap(Backend::task, Backend::gate, Math::max));
            return winner.vip()
                    .with(winner.backends().values().stream()
                            .map(backend -> remembered(backend, wereReady))
                            .sorted(ORDER)
                            .toList());
        }
    }

    /** A new leader has no results of checks at first, and may not know the gates yet. */
    private static Backend remembered(Backend backend, Map<String, Integer> gatesOfReady) {
        Integer gate = gatesOfReady.get(backend.task());
        return backend.state() == Backend.State.UNCHECKED && gate != null
                ? new Backend(backend.task(), backend.ip(), backend.port(), Backend.State.READY, backend.weight(), gate)
                : backend;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
