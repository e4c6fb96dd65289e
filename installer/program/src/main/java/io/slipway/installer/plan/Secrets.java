package io.slipway.installer.plan;

import io.slipway.backups.file.LogKeyring;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The secrets of a cluster.
 *
 * @param clusterId permanent
 * @param joinToken admits agents without TLS
 * @param tls for a cluster with TLS and a login; empty without
 * @param logKeys none if the masters get none
 */
public record Secrets(String clusterId, String joinToken, Optional<Tls> tls, LogKeyring logKeys) {
    /** Without keys of the log. */
    public Secrets(String clusterId, String joinToken, Optional<Tls> tls) {
        this(clusterId, joinToken, tls, LogKeyring.NONE);
    }

    /** A copy with keys of the log. */
    public Secrets with(LogKeyring keys) {
        return new Secrets(clusterId, joinToken, tls, keys);
    }

    /**
     * The files for TLS and the login.
     *
     * @param agents the certificates of the authorities, for every agent
     * @param masters the complete folder of each master, by its address in {@code cluster.yaml}
     * @param firstAdmin the content of the {@code initial-admin-file}
     * @param frontDoor a certificate for users
     */
    public record Tls(
            List<TlsFile> agents,
            Map<String, List<TlsFile>> masters,
            String firstAdmin,
            Optional<FrontDoor> frontDoor) {
        /** Makes defensive copies. */
        public Tls {
            agents = List.copyOf(agents);
            masters = Map.copyOf(masters);
        }

        /** The files of a node for a role. */
        List<TlsFile> of(String role, Node node) {
            return role.equals("master") ? masters.getOrDefault(node.spec().address(), List.of()) : agents;
        }

        @Override
        public String toString() {
            return "certificates of " + masters.keySet();
        }
    }

    /**
     * A certificate or a key.
     *
     * @param secret whether it is a key
     */
    public record TlsFile(String name, String content, boolean secret) {
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * A certificate for users of the front door.
     *
     * @param names the host names in it
     */
    public record FrontDoor(TlsFile chain, TlsFile key, List<String> names) {
        /** Makes a defensive copy. */
        public FrontDoor {
            names = List.copyOf(names);
        }
    }

    @Override
    public String toString() {
        return "secrets of " + clusterId;
    }
}
