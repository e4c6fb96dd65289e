package io.slipway.installer.inventory;

import io.slipway.settings.Role;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Validates {@code master-settings} and {@code agent-settings}. Everything that the daemons accept is allowed, except
 * for the settings that the installer manages. Pure.
 */
final class DaemonSettings {
    private static final Set<String> OWN = Set.of(
            "role",
            "home",
            "cluster-id",
            "member-id",
            "members",
            "masters",
            "join",
            "join-token",
            "join-token-file",
            "tls-folder",
            "tls-certificate",
            "tls-key",
            "auth",
            "initial-admin-file",
            "log-key-file");

    /** With other values, the installer and the agents could not find the masters. */
    private static final Map<String, String> OF_MASTERS = Map.of(
            "port", "set front-door-port instead",
            "host", "masters listen on every address; remove it");

    private static final String HOSTNAME =
            "hostname cannot be set for all hosts: it is the address of each host, or the output of ip-detect";

    private DaemonSettings() {}

    /** The error in a setting; empty if the daemons accept it. */
    static Optional<String> wrong(Role role, String name, String text) {
        if (OWN.contains(name)) {
            return Optional.of(name + " is managed by the installer; remove it");
        }
        if (name.equals("hostname")) {
            return Optional.of(HOSTNAME);
        }
        if (role == Role.MASTER && OF_MASTERS.containsKey(name) && !text.equals("0.0.0.0")) {
            return Optional.of(name + " cannot be set here: " + OF_MASTERS.get(name));
        }
        return role.unknown(name)
                .or(() -> role.refusal(name, text).map(why -> name + " is '" + text + "'; expected " + why));
    }

    /** The error in an attribute of an agent. */
    static Optional<String> wrongAttribute(String name, String text) {
        return Role.AGENT.refusal("attributes", name + ":" + text);
    }

    /** The error in the resources of an agent. */
    static Optional<String> wrongResources(String text) {
        return Role.AGENT.refusal("resources", text);
    }
}
