package io.slipway.installer.inventory;

import java.util.List;

/** Creates the text of a new {@code cluster.yaml}. Pure. */
public final class ClusterYamlTemplate {
    private ClusterYamlTemplate() {}

    /** The values that a cluster needs. Others are in the file as comments. */
    public record Answers(
            String clusterName,
            List<String> masters,
            List<String> agents,
            List<String> publicAgents,
            String sshUser,
            String sshKey) {
        /** The same with the masters as agents, if only public agents or none are named. */
        public Answers withAgents() {
            List<String> inside = masters.stream()
                    .filter(host -> !publicAgents.contains(host))
                    .toList();
            return new Answers(clusterName, masters, agents.isEmpty() ? inside : agents, publicAgents, sshUser, sshKey);
        }

        /** Examples, which have to be replaced. */
        public static Answers examples() {
            return new Answers(
                    "slipway",
                    List.of("10.0.0.1"),
                    List.of("10.0.0.11", "10.0.0.12"),
                    List.of("10.0.0.21"),
                    "admin",
                    "");
        }
    }

    /** The file with these values. */
    public static String file(Answers answers) {
        StringBuilder text = new StringBuilder();
        text.append("# A cluster of Slipway, for `slipway install`. All keys: docs/reference/cluster-yaml.md\n");
        text.append("cluster-name: ").append(answers.clusterName()).append("\n\n");
        list(
                text,
                "1, 3 or 5 masters. With three, the cluster survives the loss of one.",
                "masters",
                answers.masters());
        text.append("# One address for the masters' users, which moves between them (needs one shared network):\n");
        text.append("# masters-address: 10.0.0.100\n\n");
        list(
                text,
                "Hosts that run tasks. A host may also be {address: 10.0.0.11, zone: a, attributes: {disk: ssd}}.",
                "agents",
                answers.agents());
        list(text, "Agents that are reachable from outside.", "public-agents", answers.publicAgents());
        text.append("# User for SSH logins; users other than root need sudo. Without a key, the SSH agent and the keys"
                + " in\n");
        text.append("# ~/.ssh are used. The passphrase of a key is prompted for.\n");
        text.append("ssh-user: ").append(answers.sshUser()).append('\n');
        text.append(
                answers.sshKey().isEmpty() ? "# ssh-key: ~/.ssh/id_ed25519\n" : "ssh-key: " + answers.sshKey() + "\n");
        text.append("# ssh-port: 22\n");
        text.append("# ssh-jump-host: admin@bastion.example\n\n");
        text.append("# Docker on the agents, the cluster's names on all hosts, HAProxy for edge, and PostgreSQL:\n");
        text.append("# docker: true\n# dns: true\n# haproxy: true\n# postgresql: true\n\n");
        text.append("# What `slipway install` applies at its end, such as edge, teams, backups and receivers:\n");
        text.append("# folder: cluster\n\n");
        text.append(
                "# A new cluster gets an encrypted network, closed teams and ports (docs/cluster/network-setup.md):\n");
        text.append("# network-range: 10.200.0.0/14\n");
        text.append("# open-ports: [8443]\n\n");
        text.append("# Proxy through which agents fetch artefacts:\n");
        text.append("# http-proxy: http://proxy.example:3128\n");
        text.append("# https-proxy: http://proxy.example:3128\n");
        text.append("# no-proxy: [.example]\n\n");
        text.append("# Your own certificate for users of the API port; nodes always have one from the cluster:\n");
        text.append("# tls-certificate: front-door.pem\n");
        text.append("# tls-key: front-door.key\n\n");
        text.append("# More settings of the daemons (docs/reference/configuration.md):\n");
        text.append("# master-settings: {ping-interval: 10s}\n");
        text.append("agent-settings:\n");
        text.append("  enforce-disk: true # stops a task that exceeds its disk\n");
        return text.toString();
    }

    /** The text of a file with all that the first folder needs. What the file sets already stays. */
    public static String withFolder(String text, String folder) {
        String changed = text;
        for (Key key : List.of(Key.DOCKER, Key.DNS, Key.HAPROXY, Key.POSTGRESQL, Key.FOLDER)) {
            if (!InventoryYaml.keys(changed).containsKey(key.text())) {
                changed = YamlText.replaced(changed, key, " " + (key == Key.FOLDER ? YamlText.word(folder) : "true"))
                        .replaceFirst("(?m)^# " + key.text() + ": .*\n", "");
            }
        }
        return changed;
    }

    private static void list(StringBuilder text, String comment, String key, List<String> hosts) {
        text.append("# ").append(comment).append('\n').append(key).append(":");
        if (hosts.isEmpty()) {
            text.append(" []");
        }
        hosts.forEach(host -> text.append("\n  - ").append(host));
        text.append("\n\n");
    }
}
