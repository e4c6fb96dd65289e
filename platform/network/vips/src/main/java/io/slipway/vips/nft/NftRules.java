package io.slipway.vips.nft;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Scripts for {@code nft -f}, each one transaction. Only the first packet of a connection passes these rules, so a
 * change leaves open connections alone. Pure.
 *
 * @param table the name of the one table that they change
 */
record NftRules(String table) {
    /** Answers must come back through this node, also from a container on it. */
    private static final String MARK = "0x4000";

    private static final String FRAME = """
            table ip %1$s {
              map vips { type ipv4_addr . inet_proto . inet_service : verdict; }
              set down { type ipv4_addr . inet_proto . inet_service; }
              map whole { type ipv4_addr : verdict; }
              set whole_down { type ipv4_addr; }
              chain pre { type nat hook prerouting priority -101; %2$s vmap @vips; ip daddr vmap @whole; }
              chain out { type nat hook output priority -101; %2$s vmap @vips; ip daddr vmap @whole; }
              chain post {
                type nat hook postrouting priority 99;
                meta mark and %3$s != 0 meta mark set meta mark xor %3$s masquerade;
              }
              chain refuse { meta l4proto tcp reject with tcp reset; reject; }
              chain dead { %2$s @down goto refuse; ip daddr @whole_down goto refuse; }
              chain down_forward { type filter hook forward priority -1; ct state new goto dead; }
              chain down_out { type filter hook output priority -1; ct state new goto dead; }
            }
            """;

    /** Replaces whatever the kernel has. An empty table leaves nothing. */
    String whole(VipTable next) {
        String removal = "add table ip " + table + "\ndelete table ip " + table + "\n";
        return next.vips().isEmpty()
                ? removal
                : removal
                        + FRAME.formatted(table, "ip daddr . meta l4proto . th dport", MARK)
                        + changes(VipTable.EMPTY, next);
    }

    /** Its length depends only on the virtual IPs that have changed. */
    String changes(VipTable before, VipTable next) {
        List<String> lines = new ArrayList<>();
        before.vips().changesTo(next.vips(), (key, old, vip) -> {
            if (old != null) {
                remove(old, vip, lines);
            }
            if (vip != null) {
                add(vip, lines);
            }
        });
        return lines.stream().map(line -> line.formatted("ip " + table) + "\n").collect(Collectors.joining());
    }

    private static void remove(Vip vip, @Nullable Vip next, List<String> lines) {
        boolean stays = next != null && chain(next).equals(chain(vip));
        Set<String> kept = next == null ? Set.of() : counters(next);
        lines.add("flush chain %s " + chain(vip));
        if (vip.serving().isEmpty()) {
            lines.add("delete element %s " + (vip.isWhole() ? "whole_down" : "down") + " { " + element(vip) + " }");
        }
        counters(vip).stream()
                .filter(counter -> !kept.contains(counter))
                .forEach(counter -> lines.add("delete counter %s " + counter));
        if (!stays) {
            lines.add("delete element %s " + (vip.isWhole() ? "whole" : "vips") + " { " + element(vip) + " }");
            lines.add("delete chain %s " + chain(vip));
        }
    }

    /** Adding a chain, an element or a counter that exists changes nothing. */
    private static void add(Vip vip, List<String> lines) {
        lines.add("add chain %s " + chain(vip));
        counters(vip).forEach(counter -> lines.add("add counter %s " + counter));
        lines.add("add element %s " + (vip.isWhole() ? "whole" : "vips") + " { " + element(vip) + " : goto "
                + chain(vip) + " }");
        List<Backend> serving = vip.serving();
        if (serving.isEmpty()) {
            lines.add("add element %s " + (vip.isWhole() ? "whole_down" : "down") + " { " + element(vip) + " }");
        }
        int left = serving.stream().mapToInt(Backend::weight).sum();
        for (int i = 0; i < serving.size(); i++) {
            int weight = serving.get(i).weight();
            lines.add("add rule %s " + chain(vip) + (left > weight ? " numgen random mod " + left + " < " + weight : "")
                    + (vip.isWhole() ? "" : " meta l4proto " + vip.protocol()) + " counter name "
                    + counter(vip, serving.get(i))
                    + " meta mark set meta mark or " + MARK + " dnat to "
                    + (vip.isWhole() ? serving.get(i).ip() : serving.get(i).place()));
            left -= weight;
        }
    }

    private static String element(Vip vip) {
        return vip.isWhole() ? vip.address() : vip.address() + " . " + vip.protocol() + " . " + vip.port();
    }

    static String chain(Vip vip) {
        return vip.protocol() + "_" + vip.address() + "_" + vip.port();
    }

    private static Set<String> counters(Vip vip) {
        return vip.backends().stream()
                .map(backend -> counter(vip, backend))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String counter(Vip vip, Backend backend) {
        return counter(chain(vip), backend.ip(), String.valueOf(backend.port()));
    }

    static String counter(String chain, String ip, String port) {
        return chain + "_" + ip + "_" + port;
    }
}
