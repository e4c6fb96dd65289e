package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.process.CpuWeights;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What requests for containers must know about the engine and its machine.
 *
 * @param cgroupParent empty for the engine's choice
 * @param borrowersParent the idle parent of borrowers; empty if there can be none
 * @param selinux whether containers can only use files that are labelled for them
 * @param addresses at which ports are published; an empty one stands for all
 */
record EngineHost(String cgroupParent, String borrowersParent, boolean selinux, List<String> addresses) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final List<String> EVERYWHERE = List.of("");

    /**
     * Blocks.
     *
     * @param info what the engine says about itself
     * @param canIdle see {@link CpuWeights#reachesEngine}
     */
    static EngineHost of(JsonNode info, DockerSettings settings, boolean canIdle) {
        String security = info.path("SecurityOptions").toString();
        boolean weighted = settings.limits().enforced() && !security.contains("name=rootless");
        String parent = weighted ? CpuWeights.parent(info.path("CgroupDriver").asText(), settings.agent()) : "";
        return new EngineHost(
                parent,
                canIdle ? CpuWeights.parentOfBorrowers(parent) : "",
                security.contains("name=selinux"),
                settings.publishAt().isEmpty()
                        ? addresses(settings.hostname(), EngineHost::own)
                        : settings.publishAt());
    }

    /**
     * Published ports pass the machine's firewall, so they must stay off its other networks. Behind NAT it is not known
     * where the cluster's packets arrive.
     *
     * @param own the addresses of a name that this machine has, without loopback
     */
    static List<String> addresses(String hostname, Function<String, List<String>> own) {
        if (hostname.matches("127(\\.[0-9]+){3}")) {
            return List.of(hostname);
        } else if (hostname.equals("localhost")) {
            return List.of(LOOPBACK);
        }
        List<String> found = own.apply(hostname);
        return found.isEmpty()
                ? EVERYWHERE
                : Stream.concat(found.stream(), Stream.of(LOOPBACK)).distinct().toList();
    }

    private static List<String> own(String hostname) {
        List<String> own = new ArrayList<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(hostname)) {
                if (address instanceof Inet4Address
                        && !address.isLoopbackAddress()
                        && NetworkInterface.getByInetAddress(address) != null) {
                    own.add(address.getHostAddress());
                }
            }
            return own;
        } catch (IOException e) {
            return List.of();
        }
    }
}
