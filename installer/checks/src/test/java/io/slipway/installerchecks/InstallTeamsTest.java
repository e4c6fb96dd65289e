package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two teams on an installed cluster, with master and agent on one host. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"access", "agent"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallTeamsTest {
    private static final String PROGRAMS = "busybox-static haproxy nginx postgresql-15 docker-registry";

    /** One image with all servers. Like the official ones it starts as root. */
    private static final String BUILD_IMAGES = """
            set -e
            cp -a tools servers && cd servers
            programs="/usr/sbin/nginx /usr/bin/docker-registry $(echo /usr/lib/postgresql/15/bin/*)"
            cp -rL --parents $programs $(ldd $programs | grep -o '/[^ ]*[.]so[^ ]*' | sort -u) /usr/share/postgresql \\
              /usr/lib/postgresql/15/lib/*.so /usr/share/zoneinfo/UTC /etc/passwd /etc/group /etc/nginx .
            mkdir -p var/lib/nginx var/log/nginx run && mkdir -m 1777 tmp
            echo '{version: 0.1, storage: {filesystem: {}}}' >registry.yml
            tar -c . | docker import -c 'ENV PATH=/bin:/usr/sbin:/usr/lib/postgresql/15/bin' \\
              -c 'CMD ["/usr/bin/docker-registry", "serve", "/registry.yml"]' - servers:1
            docker tag servers:1 registry:3.1.2
            """;

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("teams"));
    private final TestHost host = site.boot("shared").get(0);

    @Test
    void noWayToStartACommandReachesAnotherTeam() throws IOException {
        TwoTeams teams = install();
        Markers markers = new Markers(teams);

        new PowerTable(teams, markers).check();
        aTaskKeepsItsAccountWhenTheHostGetsAnother(teams);
        ordinaryImagesRunWithVolumes(teams);
        importPackages(teams, "edge,spark,hudson,jenkins-agents");
        edgeListensOnLowPortsWithoutRoot(teams);
        new TeamServices(teams, markers).check(installer.folder());

        installer.run("uninstall", "--yes").orFail();
        assertThat(host.root("cat /etc/passwd /etc/group; ps -A -o uid="))
                .doesNotContainPattern("team-|\\b700[0-9]{2}\\b");
    }

    @Test
    void theDataPackagesOfAnAdminRunUnprivileged() {
        TwoTeams teams = install();
        List<String> packages = List.of("kafka", "cassandra", "timeseries", "kairosdb");
        importPackages(teams, String.join(",", packages));

        packages.forEach(name -> teams.cli(teams.admin(), "package install --wait", name));

        assertThat(host.root("ps -C java -o uid= | tr -d ' ' | sort -u").lines())
                .contains("70002", "70003", "70004", "70005");
    }

    /** The host has no access to the internet. */
    private void importPackages(TwoTeams teams, String packages) {
        String bundle = installer.folder() + "/packages.bundle";
        teams.cli(teams.admin(), "bundle create --java-source none --packages " + packages + " -o", bundle);
        teams.cli(teams.admin(), "bundle import", bundle);
    }

    private TwoTeams install() {
        PackageFolder.download(site.folder("packages"), host, "docker.io " + PROGRAMS)
                .offerTo(host);
        host.root("systemctl mask nginx haproxy docker-registry postgresql postgresql@.service");
        PackageFolder.install(host, PROGRAMS);
        // An engine cannot keep its layers on the layers of the host's own image.
        host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker");
        host.compileQuickly();
        installer.hosts(site.key(), List.of(host), List.of(host), List.of());
        installer.add("docker: true");
        String agent = "agents: [{address: " + host.address() + ", resources: 'cpus:8;mem:12000;disk:30000'}]";
        Commands.run("sed", "-i", "s/^agents:.*/" + agent + "/", installer.folder() + "/cluster.yaml");
        installer.run().orFail();
        String config = "SLIPWAY_CONFIG=" + installer.folder().resolve("client");
        String launcher = Release.unpacked() + "/bin/slipway";
        Commands.run(
                "env",
                config,
                launcher,
                "cluster",
                "add",
                "teams",
                "https://" + host.address() + ":7070",
                "--ca=" + installer.state("ca/ca.pem"));
        String home = "/var/lib/slipway/agent";
        return TwoTeams.on(
                new TwoTeams.Machine(
                        host::root,
                        List.of("env", config, "SLIPWAY_SPARK_TOKEN=" + TeamServices.TOKEN, launcher),
                        home,
                        "/srv/scratch",
                        List.of(
                                "/etc/slipway/tls/agent",
                                "/etc/slipway/tls/master",
                                "/var/lib/slipway/master",
                                home + "/logs",
                                home + "/cache",
                                home + "/agents/0/meta")),
                UserDoor.logIn(installer, host));
    }

    private void aTaskKeepsItsAccountWhenTheHostGetsAnother(TwoTeams teams) {
        teams.run(
                teams.shop(),
                "/shop/named",
                "'cmd':'until [ -e /srv/added ] && n=$(id -un); do sleep 1; done; echo $n >name; sleep 3600'");
        host.root("systemctl restart slipway-agent && useradd visitor && touch /srv/added");
        assertThat(teams.file("name")).isEqualTo("team-shop");
    }

    private static void ordinaryImagesRunWithVolumes(TwoTeams teams) {
        teams.root(BUILD_IMAGES);
        serve(
                teams,
                "nginx",
                "/var/www/html",
                "chown www-data /var/www/html; echo hello >/var/www/html/index.html; nginx && sleep 3600",
                "wget -qO- http://127.0.0.1/ | grep hello");
        serve(
                teams,
                "postgres",
                "/db",
                "chown postgres /db; echo \\'initdb -N /db; exec postgres -k /tmp -D /db\\' | su -m -s /bin/sh postgres",
                "psql -h /tmp -U postgres -c \\'create table if not exists t as select 1\\'");
        teams.cli(teams.admin(), "package install registry --wait --set node.disk=100");
        assertThat(teams.root("ps -C docker-registry -o uid=")).matches("7[0-9]{4}");
    }

    /** Returns when the check has passed. */
    private static void serve(TwoTeams teams, String name, String volume, String command, String check) {
        teams.run(teams.shop(), "/shop/" + name, """
                'cmd':'%s','resourceLimits':{'mem':256},'networks':[{'mode':'container/bridge'}],
                'healthChecks':[{'protocol':'COMMAND','delaySeconds':1,'intervalSeconds':5,'timeoutSeconds':4,
                  'command':{'value':'%s'}}],
                'container':{'type':'DOCKER','docker':{'image':'servers:1'},'volumes':[
                  {'containerPath':'data','mode':'RW','persistent':{'size':100}},
                  {'containerPath':'%s','hostPath':'data','mode':'RW'}]}""".formatted(command, check, volume));
    }

    private void edgeListensOnLowPortsWithoutRoot(TwoTeams teams) {
        host.root("sysctl net.ipv4.ip_unprivileged_port_start=1024"); // the engine sets it to 0 for its containers
        teams.cli(teams.admin(), "package install edge --wait --set service.public=false");
        assertThat(host.root("ss -ltneH 'sport = :80'")).containsPattern("uid:7[0-9]{4}");
    }
}
