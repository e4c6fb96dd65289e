package io.slipway.installer.setup;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answers from which the first folder of a cluster is written. What is empty is left out.
 *
 * @param domain whose hosts are reserved for the team
 * @param backups a folder on the hosts, or a bucket
 * @param s3 the fields of a schedule that say how to reach that bucket
 * @param alerts the URL of the receiver
 * @param alertsType empty to tell it by that URL
 * @param heartbeat the URL of the service that expects one
 */
public record FirstFolder(
        String domain,
        String team,
        String backups,
        Map<String, String> s3,
        String alerts,
        String alertsType,
        String heartbeat) {
    /** The team of a cluster whose user has named none. */
    public static final String TEAM = "apps";

    private static final String CREDENTIALS = "s3Credentials";
    private static final String ALERTS_SECRET = "alerts/ops";
    private static final String HEARTBEAT_SECRET = "alerts/heartbeat";
    private static final String S3_SECRET = "backups/s3";
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** Accepts a domain as people write it in DNS records. */
    public FirstFolder {
        domain = domain.toLowerCase(Locale.ROOT).replaceAll("^\\*\\.|\\.$", "");
        team = team.isEmpty() ? TEAM : team;
    }

    /** The name of the folder for this {@code cluster.yaml}: that of the file without its ending. */
    public static String nameFor(Path clusterYaml) {
        String file = String.valueOf(clusterYaml.getFileName());
        return file.lastIndexOf('.') > 0 ? file.substring(0, file.lastIndexOf('.')) : file + "-folder";
    }

    /** What is wrong with the answers, and why they cannot be written to this folder. No text has a secret. */
    public List<String> problems(Inventory inventory, Path folder) {
        List<String> problems = new ArrayList<>();
        if (!domain.isEmpty() && !domain.matches(LABEL + "(\\." + LABEL + ")*")) {
            problems.add("the domain is '" + domain + "'; expected a name such as example.com, without https://");
        }
        if (!team.matches("[a-z]([a-z0-9-]{0,24}[a-z0-9])?") || team.matches("edge|alerts|backups")) {
            problems.add("the team is '" + team + "'; expected up to 26 lower-case letters, digits and dashes, such as"
                    + " shop, and none of edge, alerts and backups");
        }
        backupsProblem().ifPresent(problems::add);
        if (!isUrl(alerts) || !isUrl(heartbeat)) {
            problems.add("the URL for " + (isUrl(alerts) ? "the heartbeat" : "alerts")
                    + " is not valid; expected one that begins with https:// or http://");
        }
        if (!alertsType.matches("|webhook|slack|alertmanager")) {
            problems.add("the type of the receiver is '" + alertsType + "'; expected webhook, slack or alertmanager");
        }
        if (inventory.agents().isEmpty()) {
            problems.add("there are no agents, so edge cannot run; a master can be an agent too");
        }
        if (Files.exists(folder)) {
            problems.add(folder + " already exists; move it, or name it in the key 'folder' of cluster.yaml");
        }
        return problems;
    }

    private Optional<String> backupsProblem() {
        if (backups.isEmpty()) {
            return s3.isEmpty() ? Optional.empty() : Optional.of("the settings of S3 need a place for backups");
        }
        if (!backups.contains("://") && !Path.of(backups).normalize().startsWith("/var/backups")) {
            return Optional.of("the place for backups is '" + backups + "'; expected s3://bucket/folder, or a folder"
                    + " below /var/backups, where masters may write");
        }
        try {
            var _ = BackupLocation.of(backups, s3("s3Endpoint"), s3("s3Region"), s3(CREDENTIALS), s3("s3Ca"));
            return Optional.empty();
        } catch (BackupException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private String s3(String field) {
        return s3.getOrDefault(field, "");
    }

    private static boolean isUrl(String text) {
        return text.matches("|https?://[^\\s/]\\S*");
    }

    /** Writes the folder, and returns what the user has to do besides. */
    public List<String> write(Inventory inventory, Path folder) {
        PrivateFiles files = new PrivateFiles(folder);
        Map.of(ALERTS_SECRET, alerts, HEARTBEAT_SECRET, heartbeat, S3_SECRET, s3(CREDENTIALS))
                .forEach((path, value) -> {
                    if (!value.isEmpty()) {
                        files.keep(path, value);
                    }
                });
        files.write("folder.yaml", text(inventory));
        List<String> advice = new ArrayList<>();
        if (!domain.isEmpty()) {
            advice.add("Point the DNS records of " + domain + " and *." + domain + " at "
                    + inventory.edgeHosts().stream().map(HostSpec::address).collect(Collectors.joining(", ")) + ".");
        }
        if (!backups.isEmpty()) {
            advice.add("Copy " + files.createBackupKey()
                    + " to a safe place away from this machine: no backup can be restored without it.");
        }
        if (backups.startsWith("/")) {
            advice.add("Mount one network file system at " + backups + " on all hosts; otherwise the backups are lost"
                    + " with their host.");
        }
        return advice;
    }

    private String text(Inventory inventory) {
        StringBuilder text = new StringBuilder("""
                # What runs on the cluster from its start. Keep this folder in git (docs/ci/apply.md).
                # After a change, run: slipway install
                folder: {name: cluster}

                teams:
                  %s: {hosts: [%s], accounts: {deploy: developer}}

                packages:
                  /edge:
                    package: edge
                    options:
                      service: {public: %s}
                      node: {every-agent: true}
                      # One address for all clients, if the hosts share a network (docs/network/edge.md):
                      # floating: {address: 10.0.0.200}
                      # Certificates for all hosts. This accepts the terms of Let's Encrypt:
                      # tls: {acme-directory: "https://acme-v02.api.letsencrypt.org/directory"}
                """.formatted(
                        quoted(team),
                        domain.isEmpty() ? "" : quoted(domain) + ", " + quoted("*." + domain),
                        inventory.edgeHosts().get(0).is(Role.PUBLIC_AGENT)));
        String type = alerts.startsWith("https://hooks.slack.com/") ? "slack" : "webhook";
        Map<String, String> receivers = new LinkedHashMap<>();
        receivers.put(
                "ops: {type: " + (alertsType.isEmpty() ? type : alertsType) + ", urlSecret: " + ALERTS_SECRET + "}",
                alerts);
        receivers.put("alive: {type: heartbeat, urlSecret: " + HEARTBEAT_SECRET + "}", heartbeat);
        section(text, "receivers", receivers);
        Map<String, String> schedule = new LinkedHashMap<>();
        schedule.put("to: " + quoted(backups), backups);
        schedule.put("keyFile: " + PrivateFiles.BACKUP_KEY, backups);
        Stream.of("s3Endpoint", "s3Region", "s3Ca")
                .forEach(field -> schedule.put(field + ": " + quoted(s3(field)), s3(field)));
        schedule.put("s3CredentialsSecret: " + S3_SECRET, s3(CREDENTIALS));
        section(text, "backups", schedule);
        return text.toString();
    }

    /** @param lines each with the answer that it is for; without that it is left out */
    private static void section(StringBuilder text, String name, Map<String, String> lines) {
        lines.values().removeIf(String::isEmpty);
        if (!lines.isEmpty()) {
            text.append('\n').append(name).append(":\n");
            lines.keySet().forEach(line -> text.append("  ").append(line).append('\n'));
        }
    }

    private static String quoted(String text) {
        return Json.of(text).toString();
    }

    @Override
    public String toString() {
        return "the first folder, for the team " + team;
    }
}
