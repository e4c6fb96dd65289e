package io.slipway.problems.production;

import io.slipway.problems.production.ClusterFacts.Agent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the gaps of a cluster as a whole. Pure. */
record ClusterGaps(ClusterFacts facts, List<Gap> found) {
    private static final int HOSTS_NAMED = 5;

    /** All gaps: those that can cost data first, then traffic and isolation. */
    static List<Gap> find(ClusterFacts facts) {
        ClusterGaps gaps = new ClusterGaps(facts, new ArrayList<>());
        gaps.backups();
        gaps.found.addAll(WorkloadGaps.ofData(facts));
        gaps.alerts();
        gaps.nodes();
        gaps.isolation();
        gaps.found.addAll(WorkloadGaps.ofApps(facts));
        return List.copyOf(gaps.found);
    }

    private void unless(boolean closed, String kind, String cause, String next) {
        if (!closed) {
            found.add(Gap.ofCluster(kind, cause, next));
        }
    }

    /** The beginning of the command that sets the schedule. */
    static String schedule(ClusterFacts facts) {
        return facts.masters().installed() ? "slipway install backup" : "slipway backup schedule";
    }

    private void backups() {
        ClusterFacts.Backups backups = facts.backups();
        String bucket = " --to s3://BUCKET/FOLDER --s3-endpoint URL --s3-credentials-file FILE";
        unless(
                backups.location().isPresent(),
                "no-backups",
                "no backups are scheduled, so definitions, secrets and volumes are lost with their hosts",
                schedule(facts) + bucket + " --key-file backup.key");
        backups.location().ifPresent(location -> {
            unless(
                    !backups.local(),
                    "local-backups",
                    location + " is on a master's own disk, so the backups are lost with that host",
                    schedule(facts) + bucket);
            unless(
                    backups.readBack(),
                    "backup-unread",
                    "no stored backup of the masters was ever read back",
                    WorkloadGaps.READ_BACK);
        });
    }

    private void alerts() {
        unless(
                facts.receivers().cluster(),
                "no-receiver",
                "no receiver gets the problems of nodes, certificates and backups",
                "slipway alert add ops --to-file FILE");
        unless(
                facts.receivers().heartbeat(),
                "no-heartbeat",
                "a dead cluster sends no alerts, and no service outside expects its heartbeat",
                "slipway alert add alive --type heartbeat --to-file FILE");
    }

    private void nodes() {
        boolean installed = facts.masters().installed();
        unless(
                facts.masters().count() > 1,
                "one-master",
                "while the only master is down, no failed task is replaced and nothing can be changed; "
                        + (installed ? "add two hosts to 'masters' in cluster.yaml first" : "add two masters"),
                installed ? "slipway install" : "slipway master add ID@HOST:PORT");
        setting(
                Agent::enforcesDisk,
                "disk-unlimited",
                "one task can fill the disk for all others on ",
                "enforce-disk: true");
        setting(
                Agent::forwardsLogs,
                "logs-not-forwarded",
                "the output of tasks is lost with its node, or when it is rotated, on ",
                "log-syslog or log-otlp");
    }

    private void setting(Predicate<Agent> has, String kind, String effect, String setting) {
        List<String> hosts = facts.agents().stream()
                .filter(has.negate())
                .map(Agent::host)
                .sorted()
                .toList();
        boolean installed = facts.masters().installed();
        unless(
                hosts.isEmpty(),
                kind,
                effect
                        + hosts.stream().limit(HOSTS_NAMED).collect(Collectors.joining(", "))
                        + (hosts.size() > HOSTS_NAMED ? " and " + (hosts.size() - HOSTS_NAMED) + " more" : "")
                        + "; set " + setting + " in " + (installed ? "'agent-settings' of cluster.yaml" : "agent.conf")
                        + " first",
                installed ? "slipway install" : "systemctl restart slipway-agent");
    }

    private void isolation() {
        ClusterFacts.Masters masters = facts.masters();
        ClusterFacts.Network network = facts.network();
        unless(
                masters.secured(),
                "open-cluster",
                "the cluster lacks TLS or logins, which cannot be added later; install a new one",
                "slipway install init");
        unless(
                masters.encrypted(),
                "plain-secrets",
                "secrets and signing keys are not encrypted on the masters' disks"
                        + (masters.installed() ? "" : "; give all masters a log-key-file first"),
                masters.installed() ? "slipway install encrypt" : "slipway master encrypt");
        if (masters.secured()) {
            unless(
                    masters.enforcesPolicies(),
                    "policies-not-enforced",
                    "policies are only reported, so a developer can control the agents",
                    "slipway policy enforce");
            network(
                    network.on() && network.closesTeams(),
                    "open-teams",
                    "every task can connect to the tasks of all teams",
                    "network-teams: closed",
                    network.on() ? "slipway network close" : "slipway network on");
        }
        network(
                network.closesPorts(),
                "open-ports",
                "every machine that reaches an agent can connect to its tasks",
                "network-ports: closed",
                network.on() ? "slipway network close --ports" : "slipway network on");
        network(
                network.encrypted() || facts.agents().size() < 2,
                "plain-network",
                "traffic between agents is not encrypted, including the passwords of data services",
                "network-wireguard: true",
                "slipway network on --wireguard");
    }

    /** The network of an installed cluster is set in its cluster.yaml, and that of any other by a command. */
    private void network(boolean closed, String kind, String cause, String key, String command) {
        if (facts.masters().installed()) {
            String keys = (facts.network().on() ? "" : "'network: true' and ") + "'" + key + "'";
            unless(closed, kind, cause + "; set " + keys + " in cluster.yaml first", "slipway install");
        } else {
            unless(closed, kind, cause, command);
        }
    }
}
