package io.slipway.vips.nft;

import io.slipway.runtime.health.Problem;
import io.slipway.vips.DataPath;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Virtual IPs as rules of nftables. They stay when this process ends, because its tasks keep running. */
public final class NftPath implements DataPath {
    private static final Logger LOG = LoggerFactory.getLogger(NftPath.class);
    private static final Pattern COUNTER = Pattern.compile("counter (\\S+) \\{\\s*packets ([0-9]+)");

    /** A line of conntrack: the protocol, where the client sends to, and who answers. */
    private static final Pattern FLOW = Pattern.compile(
            "(?m)^(tcp|udp) +[0-9]+ +[0-9]+ (?:ESTABLISHED )?src=\\S+ dst=(\\S+) sport=\\S+ dport=(\\S+)"
                    + " .*?src=(\\S+) dst=\\S+ sport=([0-9]+)");

    private static final Pattern MOVABLE =
            Pattern.compile("(?m)^(tcp|udp) +[0-9]+ +[0-9]+ (?:SYN_SENT )?src=\\S+ dst=(\\S+) .*?src=(\\S+)");

    private final NftRules rules;
    private final Programs programs;
    private VipTable applied = VipTable.EMPTY;
    private boolean known;
    private boolean lacksConntrack;
    private Optional<String> conntrackFault = Optional.empty();

    /** @param table the name of its own table in the kernel */
    public NftPath(String table, Programs programs) {
        this.rules = new NftRules(table);
        this.programs = programs;
    }

    @Override
    public void apply(VipTable table) throws IOException {
        VipTable before = applied;
        if (!known || table.equals(before)) { // at the start and with each repair, so before a failover needs it
            conntrackFault = tryConntrack();
        }
        if (!known || before.vips().isEmpty() || table.vips().isEmpty() || !change(table)) {
            known = false;
            programs.run(rules.whole(table), "nft", "-f", "-");
        }
        known = true;
        applied = table;
        Set<List<String>> left = new HashSet<>();
        before.vips().changesTo(table.vips(), (key, old, vip) -> {
            if (old != null && old.isWhole()) {
                old.serving().forEach(backend -> left.add(List.of(old.address(), backend.ip())));
                Stream.ofNullable(vip)
                        .flatMap(one -> one.serving().stream())
                        .forEach(backend -> left.remove(List.of(old.address(), backend.ip())));
            } else if (Objects.requireNonNullElse(vip, old).isUdp()) {
                forgetFlows(old, vip);
            } else if (old != null && vip != null) {
                redirectAttempts(old, vip);
            }
        });
        moveClients(left);
    }

    /** Ends the UDP flows and unanswered attempts from these addresses to these containers. Most nodes have none. */
    private void moveClients(Set<List<String>> left) {
        try {
            String flows = left.isEmpty() ? "" : programs.run("", "conntrack", "-L", "--dst-nat");
            for (List<String> flow : MOVABLE.matcher(flows)
                    .results()
                    .map(found -> List.of(found.group(2), found.group(3), found.group(1)))
                    .distinct()
                    .filter(one -> left.contains(one.subList(0, 2)))
                    .toList()) {
                deleteQuietly("conntrack -D --orig-dst " + flow.get(0) + " --reply-src " + flow.get(1)
                        + (flow.get(2).equals("udp") ? " -p udp" : " -p tcp --state SYN_SENT"));
            }
        } catch (IOException e) {
            lacksConntrack = true;
        }
    }

    private void deleteQuietly(String command) {
        try {
            programs.run("", command.split(" "));
        } catch (IOException e) {
            LOG.debug("the flow has ended by itself", e);
        }
    }

    private Optional<String> tryConntrack() {
        try {
            programs.run("", "conntrack", "--version");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<Problem> missingPrograms() {
        return conntrackFault
                .filter(why -> !applied.vips().isEmpty())
                .map(why -> Problem.warning(
                                "program-missing",
                                Problem.THIS_NODE,
                                "conntrack does not run, so clients of virtual IPs stay with a failed backend,"
                                        + " such as a former primary; install conntrack with apt-get,"
                                        + " or conntrack-tools with dnf ("
                                        + why + ")",
                                "slipway install preflight")
                        .withPart("conntrack"))
                .stream()
                .toList();
    }

    /** False if the kernel does not have what it was given: other programs remove rules too. */
    private boolean change(VipTable table) {
        String changes = rules.changes(applied, table);
        try {
            return changes.isEmpty()
                    ? programs.run("", "nft", "list", "chain", "ip", rules.table(), "out")
                            .contains("@vips")
                    : programs.run(changes, "nft", "-f", "-").isEmpty();
        } catch (IOException e) {
            LOG.info("writing the table {} of nftables again: {}", rules.table(), e.getMessage());
            return false;
        }
    }

    /** A client that still waits for a failed backend repeats its first packet, which then goes to another one. */
    private void redirectAttempts(Vip old, Vip vip) {
        Set<String> served = old.serving().stream().map(Backend::place).collect(Collectors.toSet());
        for (Backend backend : vip.backends()) {
            if (backend.state() == Backend.State.UNHEALTHY && served.contains(backend.place())) {
                try {
                    deleteFlows(old, backend.ip(), backend.port(), "--state", "SYN_SENT");
                } catch (IOException e) {
                    LOG.debug("no waiting client was moved from {}", backend.place(), e);
                }
            }
        }
    }

    /** The next packet of each client is then refused, by this node or by another backend. */
    @Override
    public void disconnect(Vip vip, Backend backend) {
        try {
            deleteFlows(vip, backend.ip(), backend.port());
        } catch (IOException e) {
            LOG.debug("no connection to {} was ended", backend.place(), e);
        }
    }

    private void deleteFlows(Vip vip, String ip, int port, String... filter) throws IOException {
        List<String> command = new ArrayList<>(List.of("conntrack", "-D", "-p", vip.protocol()));
        command.addAll(List.of("--orig-dst", vip.address(), "--orig-port-dst", String.valueOf(vip.port())));
        command.addAll(List.of("--reply-src", ip, "--reply-port-src", String.valueOf(port)));
        command.addAll(List.of(filter));
        programs.run("", command.toArray(String[]::new));
    }

    /** A client that keeps sending would otherwise stay with its backend for ever, or without one. */
    private void forgetFlows(@Nullable Vip old, @Nullable Vip vip) {
        if (old != null) {
            Set<String> staying = vip == null
                    ? Set.of()
                    : vip.serving().stream().map(Backend::place).collect(Collectors.toSet());
            old.serving().stream()
                    .filter(backend -> !staying.contains(backend.place()))
                    .forEach(backend -> forgetFlows(old, backend.ip(), backend.port()));
        } else if (vip != null) {
            forgetFlows(vip, vip.address(), vip.port());
        }
    }

    private void forgetFlows(Vip vip, String ip, int port) {
        try {
            lacksConntrack = false;
            deleteFlows(vip, ip, port);
        } catch (IOException e) {
            lacksConntrack = !String.valueOf(e.getMessage()).contains(" 0 flow entries");
        }
    }

    @Override
    public List<String> problems() {
        return lacksConntrack
                ? List.of("UDP clients stay with a backend that has gone; install the program conntrack")
                : List.of();
    }

    @Override
    public List<Usage> usage() throws IOException {
        if (applied.vips().isEmpty()) {
            return List.of();
        }
        Map<String, Long> totals = COUNTER.matcher(
                        programs.run("", "nft", "list", "counters", "table", "ip", rules.table()))
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> Long.valueOf(found.group(2))));
        Optional<Map<String, Long>> open = openFlows();
        List<Usage> usage = new ArrayList<>();
        for (Vip vip : applied.vips().values()) {
            for (Backend backend : vip.backends()) {
                String counter = NftRules.counter(vip, backend);
                usage.add(new Usage(
                        vip.key(),
                        backend.place(),
                        open.map(flows -> flows.getOrDefault(counter, 0L)).orElse(-1L),
                        totals.getOrDefault(counter, 0L)));
            }
        }
        return usage;
    }

    /** By the names of counters. */
    private Optional<Map<String, Long>> openFlows() {
        try {
            Set<String> ported =
                    applied.vips().values().stream().map(NftRules::chain).collect(Collectors.toSet());
            return Optional.of(FLOW.matcher(programs.run("", "conntrack", "-L", "--dst-nat"))
                    .results()
                    .collect(Collectors.groupingBy(
                            flow -> {
                                String chain = flow.group(1) + "_" + flow.group(2) + "_" + flow.group(3);
                                return ported.contains(chain) || flow.group(1).equals("udp")
                                        ? NftRules.counter(chain, flow.group(4), flow.group(5))
                                        : NftRules.counter(Vip.ANY + "_" + flow.group(2) + "_0", flow.group(4), "0");
                            },
                            Collectors.counting())));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        known = false;
    }
}
