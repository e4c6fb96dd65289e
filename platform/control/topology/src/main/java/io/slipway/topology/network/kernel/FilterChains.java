package io.slipway.topology.network.kernel;

import io.slipway.mesosapi.SubordinateIds;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.resources.PortRange;
import io.slipway.resources.Value;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.TeamMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills in {@code filter.nft}, which explains the rules. */
final class FilterChains {
    private static final Pattern CONDITION = Pattern.compile("( *)(?:\\[([^]]+)] )?(.+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$([A-Z_]+)");
    /** The depth of a cgroup is not known within a cgroup namespace, so all of these are tried. */
    private static final int LEVELS = 8;

    private static final List<String> LINES = read();

    private FilterChains() {}

    /** Returns the sets and chains, with a chain for each of these teams. */
    static String of(Site site, Set<Integer> teams) {
        Set<String> holding = new HashSet<>(Set.of(site.mode().word()));
        Map.of(
                        "wireguard",
                        site.plan().settings().wireguard(),
                        "cgroups",
                        !site.engineCgroups().isEmpty(),
                        "guarded",
                        site.ports() != TeamMode.OPEN,
                        "shut",
                        site.ports() == TeamMode.CLOSED,
                        "master",
                        site.plan().masters().contains(site.self().address()))
                .forEach((word, holds) -> holding.add(holds ? word : "!" + word));
        Stream.of(TeamMode.values())
                .filter(mode -> mode != site.mode())
                .forEach(mode -> holding.add("!" + mode.word()));
        Map<String, List<String>> values = values(site);
        StringBuilder frame = new StringBuilder();
        for (String line : LINES) {
            Matcher parts = CONDITION.matcher(line);
            if (parts.matches()
                    && (parts.group(2) == null
                            || holding.containsAll(List.of(parts.group(2).split(" "))))) {
                expanded(parts.group(1) + parts.group(3), values)
                        .forEach(rule -> frame.append(rule).append('\n'));
            }
        }
        teams.forEach(id -> frame.append(
                "chain team_" + id + " {\n  ct mark != " + Marks.inside(site.mode(), id) + " goto refuse\n}\n"));
        return frame.toString();
    }

    private static Stream<String> expanded(String line, Map<String, List<String>> values) {
        Matcher variable = VARIABLE.matcher(line);
        return variable.find()
                ? Objects.requireNonNull(values.get(variable.group(1)), variable.group()).stream()
                        .flatMap(value -> expanded(
                                line.substring(0, variable.start()) + value + line.substring(variable.end()), values))
                : Stream.of(line);
    }

    private static Map<String, List<String>> values(Site site) {
        TeamMode mode = site.mode();
        Map<String, List<String>> values = new HashMap<>();
        BiConsumer<String, Object> put = (name, value) -> values.put(name, List.of(value.toString()));
        Map.of("BRIDGE", TaskNetworks.BRIDGE, "TUNNEL", Devices.TUNNEL, "WIREGUARD", Devices.WIREGUARD)
                .forEach((name, device) -> put.accept(name, '"' + device + '"'));
        put.accept("VXLAN_PORT", Devices.VXLAN_PORT);
        put.accept("PROBE_PORT", Devices.PROBE_PORT);
        put.accept("SELF", site.self().address());
        put.accept("TUNNEL_ADDRESS", site.self().tunnel());
        put.accept("SUBNET", site.self().subnet());
        put.accept("RANGE", site.plan().settings().range());
        put.accept("PROXIES", "127.1.0.0-127.254.255.255");
        put.accept("TASK_PORTS", ports(site.plan().peers().stream().flatMap(peer -> peer.taskPorts().stream())));
        put.accept("OPEN_PORTS", ports(site.plan().settings().ports().open().stream()));
        put.accept(
                "INNER",
                Stream.of("lo", Devices.TUNNEL, TaskNetworks.BRIDGE, "docker0", "podman0", "cni-podman0")
                        .collect(Collectors.joining("\", \"", "{ \"", "\" }")));
        put.accept("ID_BLOCK", "0x" + Integer.toHexString(-SubordinateIds.COUNT));
        put.accept("TEAM_USERS", Party.FIRST_UID + "-" + Party.LAST_UID);
        put.accept("SENDER", Marks.SENDER);
        put.accept("DETOUR", Marks.DETOUR);
        put.accept("WRAPPED", Marks.WRAPPED);
        put.accept("CARRIED", Marks.CARRIED);
        put.accept("INSIDE", Marks.INSIDE);
        put.accept("JUDGED", Marks.JUDGED);
        put.accept("LISTED", Marks.LISTED);
        put.accept("NODE_ID", Party.NODE);
        put.accept("NEW_INSIDE", Marks.inside(mode, 0));
        put.accept("NODE", Marks.inside(mode, Party.NODE));
        put.accept("STRANGER", Marks.inside(mode, Party.OUTSIDE));
        put.accept("MASTER", Marks.plain(mode, Party.NODE));
        put.accept("OUTSIDER", Marks.plain(mode, Party.OUTSIDE));
        put.accept("REQUEST", "ct direction original ct state new,established");
        put.accept("LATER", "tcp flags & (syn | ack) != syn");
        put.accept("PORTED", "meta l4proto { tcp, udp }");
        put.accept(
                "NOTE",
                "update @refused { ct mark . ct original ip saddr . ct"
                        + " reply ip saddr . meta l4proto . ct reply proto-src }");
        values.put(
                "TRUSTED",
                site.plan().settings().trusted().stream().map(Cidr::toString).toList());
        values.put(
                "LEVEL",
                IntStream.rangeClosed(1, LEVELS).mapToObj(String::valueOf).toList());
        return values;
    }

    /** The port 0 keeps the set from being empty. */
    private static String ports(Stream<PortRange> ranges) {
        return ranges
                .distinct()
                .map(range -> Value.Ranges.of(range.begin(), range.end()))
                .reduce(Value.Ranges.of(0, 0), Value.Ranges::plus)
                .ranges()
                .stream()
                .filter(range -> range.begin() <= Character.MAX_VALUE)
                .map(range -> range.begin()
                        + (Math.min(range.end(), Character.MAX_VALUE) > range.begin()
                                ? "-" + Math.min(range.end(), Character.MAX_VALUE)
                                : ""))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static List<String> read() {
        try (InputStream in = Objects.requireNonNull(FilterChains.class.getResourceAsStream("filter.nft"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.strip().startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
