package io.slipway.installerchecks;

import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster of the drill: one master that has grown to three, three agents, edge, a web app and Kafka. */
final class DrillCluster {
    static final Duration HEARTBEAT = Duration.ofSeconds(15);
    static final Duration SOON = Duration.ofMinutes(6);

    private static final String PROGRAMS = "busybox-static haproxy";
    private static final String WEB = """
            {'id':'/shop/web','instances':2,'cpus':0.1,'mem':32,'constraints':[['hostname','UNIQUE']],
             'cmd':'echo hello >index.html; exec busybox httpd -f -p $PORT0',
             'healthChecks':[{'protocol':'MESOS_HTTP','path':'/','intervalSeconds':5,'timeoutSeconds':4,'delaySeconds':1}],
             'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_PORT':'%d'}}""".formatted(DrillLoad.EDGE_PORT);

    final HostSite site = HostSite.shared();
    final List<TestHost> agents = site.boot("agent1", "agent2", "agent3");
    final Path workstation = site.folder("workstation");
    final Path backupKey = workstation.resolve("backup.key");
    final Pager pager;

    private List<TestHost> masters = site.boot("master1", "master2", "master3");
    private Installer installer = Installer.in(site.folder("drill"));

    DrillCluster() {
        TestHost outside = site.boot("pager").get(0);
        PackageFolder packages = PackageFolder.download(site.folder("packages"), outside, PROGRAMS);
        Stream.concat(agents.stream(), Stream.of(outside)).parallel().forEach(host -> {
            packages.offerTo(host);
            host.root("systemctl mask haproxy");
            PackageFolder.install(host, PROGRAMS);
        });
        pager = new Pager(outside);
        hosts().forEach(TestHost::compileQuickly);
    }

    void start() {
        installer.hosts(site.key(), masters.subList(0, 1), agents, List.of());
        install().orFail();
        Commands.run("cp", installer.state("admin-password").toString(), workstation.toString());
        logIn(masters.subList(0, 1));
        createApp(WEB);
        describeHosts();
        install("deploy").orFail();

        String bundle = workstation + "/packages.bundle"; // the hosts have no access to the internet
        cli("bundle create --java-source none --packages edge,kafka -o", bundle);
        cli("bundle import", bundle);
        cli("package install edge --wait --set service.public=false --set node.count=2");
        cli(
                "package install kafka --wait --set security.login=false --set node.count=3 --set node.disk=1024 --set",
                "node.jvm-options=-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        cli("service kafka topic create --replicas 3 --partitions " + DrillLoad.PARTITIONS, DrillLoad.TOPIC);
        cli("alert add pager --to", pager.webhook());
        cli("alert add shop --team shop --to", pager.teamWebhook());
        cli("alert add alive --type heartbeat --every " + HEARTBEAT.toSeconds() + "s --to", pager.heartbeat());
        install("backup", "--to", "/var/lib/slipway/master/backups", "--key-file", backupKey.toString())
                .orFail();
        Await.until(
                "both edges to serve",
                () -> agentAddresses().stream()
                                .filter(address ->
                                        DrillLoad.get(List.of(address)).endsWith("hello"))
                                .count()
                        == 2);
    }

    List<TestHost> masters() {
        return masters;
    }

    List<TestHost> hosts() {
        return Stream.concat(masters.stream(), agents.stream()).toList();
    }

    List<String> agentAddresses() {
        return agents.stream().map(TestHost::address).toList();
    }

    Installer installer() {
        return installer;
    }

    /** Writes the present addresses into {@code cluster.yaml}. */
    void describeHosts() {
        installer.hosts(site.key(), masters, agents, List.of());
    }

    /** From now on these are the masters. */
    void replaceMasters(List<TestHost> fresh) {
        masters = fresh;
        fresh.forEach(TestHost::compileQuickly);
        describeHosts();
    }

    /** From now on the installer works in an empty folder. */
    void loseInstallerFolder() {
        installer = Installer.in(site.folder("drill"));
    }

    void logIn(List<TestHost> doors) {
        String urls = doors.stream()
                .map(host -> "https://" + host.address() + ":7070")
                .collect(Collectors.joining(","));
        cli("cluster add drill", urls, "--ca=" + installer.state("ca/ca.pem"));
        attempt(Commands.run("cat", workstation + "/admin-password"), "auth login --user admin --password-stdin")
                .orFail();
    }

    /** @param definition with single quotes in place of double ones */
    void createApp(String definition) {
        attempt(definition.replace('\'', '"'), "deploy -f -").orFail();
    }

    String brokers() {
        return Pattern.compile("[0-9]+(\\.[0-9]+){3}:[0-9]+")
                .matcher(cli("service kafka endpoints broker"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(","));
    }

    Commands.Outcome install(String... words) {
        return logged("install " + String.join(" ", words), installer.run(words));
    }

    /** Runs a command that must succeed. Only {@code words} is split at spaces. */
    String cli(String words, String... more) {
        return attempt("", words, more).orFail();
    }

    Commands.Outcome attempt(String input, String words, String... more) {
        List<String> command = new ArrayList<>(List.of(Release.unpacked() + "/bin/slipway"));
        command.addAll(List.of(words.split(" ")));
        command.addAll(List.of(more));
        return logged(words, Commands.attempt(command, input, Map.of("SLIPWAY_CONFIG", workstation + "/client")));
    }

    /** The log of the test is the record of the drill. */
    private static Commands.Outcome logged(String words, Commands.Outcome outcome) {
        System.out.println(Instant.now() + " $ slipway " + words + "\n" + outcome.said());
        return outcome;
    }
}
