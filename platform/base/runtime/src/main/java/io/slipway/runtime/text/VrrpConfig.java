package io.slipway.runtime.text;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * The configuration of keepalived 2 for a floating address, with unicast peers. Pure.
 *
 * @param addresses those that float together, IPv4 first
 * @param host the IPv4 address of this host on {@code device}
 * @param peers those of the others
 */
public record VrrpConfig(List<String> addresses, String device, String host, Collection<String> peers) {
    /** Hosts with close priorities would all take over at once. These steps keep them about 50 ms apart. */
    private static final int PRIORITY_STEP = 30;

    private static final int HIGHEST = 250;

    /**
     * A standby takes over about 1.3 s after the last advertisement. A host that returns stays a standby.
     *
     * @param global further lines of {@code global_defs}
     * @param instance further lines of the instance
     */
    public String text(String global, String instance) {
        long rank = peers.stream().filter(peer -> peer.compareTo(host) < 0).count();
        return """
                global_defs {
                  vrrp_version 3
                  vrrp_check_unicast_src
                  vrrp_skip_check_adv_addr
                  vrrp_garp_master_delay 1
                  vrrp_garp_master_refresh 5
                  vrrp_priority -10
                  max_auto_priority -1
                  %s
                }
                vrrp_instance floating {
                  state BACKUP
                  nopreempt
                  advert_int 0.4
                  interface %s
                  virtual_router_id %d
                  priority %d
                  unicast_src_ip %s
                  unicast_peer {
                    %s
                  }
                  virtual_ipaddress {
                    %s/32
                  }
                  %s
                  %s
                }
                """.formatted(
                        global,
                        device,
                        Math.max(1, Integer.parseInt(addresses.get(0).replaceFirst(".*[.]", ""))),
                        Math.max(1, HIGHEST - PRIORITY_STEP * rank),
                        host,
                        // Without any peer it would use multicast, and could disturb routers with the same id.
                        peers.isEmpty() ? "127.0.0.1" : String.join("\n    ", new TreeSet<>(peers)),
                        addresses.get(0),
                        addresses.size() == 1
                                ? ""
                                : "virtual_ipaddress_excluded {\n    " + addresses.get(1) + "/128 preferred_lft 0\n  }",
                        instance);
    }
}
