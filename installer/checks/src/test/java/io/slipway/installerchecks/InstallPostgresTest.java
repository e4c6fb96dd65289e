package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A team's developer runs PostgreSQL on empty hosts that the two commands of the installer have set up. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH, Need.MINIO})
@LongTest(guards = {"postgresql", "vips"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallPostgresTest {
    /** What the hosts' mirror has. They reach nothing else. */
    private static final String PROGRAMS = "docker.io haproxy keepalived lego restic"
            + " postgresql patroni python3-etcd python3-idna etcd-server pgbackrest";

    private static final String PSQL =
            "PGPASSWORD=sesame timeout 15 psql -h shopdb.marathon.l4lb.thisdcos.directory -p %d -U app -Atqc '%s'";
    private static final String STATE = "slipway app status shop/db; slipway app log shop/db";
    private static final int PRIMARY = 5432;
    private static final int REPLICAS = 5433;

    private final HostSite site = HostSite.shared();
    private final DeskShell shell = new DeskShell(site.folder("postgres"));
    private final List<TestHost> hosts = site.boot("master", "one", "two", "three");
    private final List<TestHost> agents = hosts.subList(1, 4);
    private Workstation developer;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aDatabaseIsRestoredAndGrowsToThreeNodesThatOutliveAHost() throws IOException {
        developer = install().ofNewDeveloper("shop");
        developer.run("printf sesame | slipway secret create shop/db/users/app");
        change("install postgresql --set service.name=shop/db");
        developer.run("slipway service shop/db shell -- -c 'create table orders as select 1 as id'");

        shell.run("slipway backup run");
        assertThat(sql(agents.get(0), PRIMARY, "update orders set id = 0 returning id"))
                .isEqualTo("0");
        shell.run("slipway backup volume restore /shop/db --yes");
        assertThat(sql(agents.get(0), PRIMARY, "select id from orders")).isEqualTo("1");

        change("update postgresql --app-id shop/db --set node.count=3");
        assertThat(agents.get(0).root("ps -C postgres,etcd,patroni -o uid= | sort -u"))
                .matches("7[0-9]{4}\n");
        theFixedAddressesFollowThePrimaryWhenItsHostDies();
    }

    private void change(String command) {
        developer.run("slipway package " + command + " --wait --timeout 8m || { " + STATE + "; false; }");
    }

    private void theFixedAddressesFollowThePrimaryWhenItsHostDies() {
        String address = sql(agents.get(0), PRIMARY, "select inet_server_addr()");
        TestHost primary = agents.stream()
                .filter(host -> host.address().equals(address))
                .findAny()
                .orElseThrow();
        TestHost client = agents.get((agents.indexOf(primary) + 1) % agents.size());
        primary.root("cp /etc/resolv.conf /srv && sync /srv/resolv.conf");
        primary.powerOff();

        assertThat(sql(client, PRIMARY, "update orders set id = 2 returning id"))
                .isEqualTo("2");
        assertThat(sql(client, REPLICAS, "select id from orders where pg_is_in_recovery() and id > 1"))
                .isEqualTo("2");

        primary.powerOn();
        // The engine rewrites this file of a container at each start. A machine keeps it.
        primary.root("cat /srv/resolv.conf >/etc/resolv.conf");
        assertThat(sql(primary, PRIMARY, "select count(*) from pg_stat_replication having count(*) > 1"))
                .isEqualTo("2");
    }

    /** Repeats a statement until it returns a row. */
    private String sql(TestHost client, int port, String statement) {
        String command = PSQL.formatted(port, statement);
        try {
            return Commands.await(
                    statement,
                    TwoTeams.SOON,
                    () -> client.root(command + " || true").lines().findAny().orElse(null));
        } catch (AssertionError late) {
            throw new AssertionError(
                    client.root(command + " 2>&1 || true")
                            + developer.attempt(STATE).said(),
                    late);
        }
    }

    private Workstation install() throws IOException {
        TestHost master = hosts.get(0);
        PackageFolder packages = PackageFolder.download(site.folder("packages"), master, PROGRAMS);
        hosts.parallelStream().forEach(host -> {
            packages.offerTo(host);
            // An engine cannot keep its layers on the layers of the host's own image.
            host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker");
            host.compileQuickly();
        });
        master.copy(UserCache.installed("minio/bin/minio").toRealPath(), "/usr/local/bin/minio");
        master.root("mkdir -p /srv/s3/backups && systemd-run -E HOME=/root -E MINIO_UPDATE=off -E MINIO_BROWSER=off"
                + " -E MINIO_ROOT_USER=tester -E MINIO_ROOT_PASSWORD=open-sesame minio server --quiet /srv/s3");
        shell.run("mkdir .ssh && cp " + site.key() + " .ssh/id_ed25519 && echo tester:open-sesame >s3.txt");
        shell.run("slipway install init --ssh-user admin --master " + master.address()
                + agents.stream().map(host -> " --agent " + host.address()).collect(Collectors.joining())
                + " --backups-to s3://backups/prod --s3-credentials-file s3.txt --s3-endpoint http://"
                + master.address() + ":9000");

        assertThat(shell.run("slipway install --accept-new-host-keys"))
                .contains(agents.get(0).address() + ": installed postgresql patroni");
        assertThat(agents.get(0).root("ps -C postgres,etcd,patroni -o args= || true"))
                .as("the system's own services")
                .isEmpty();
        assertThat(agents.get(0).root("apt-mark showmanual")).containsPattern("postgresql-[0-9]+\n");
        return Workstation.ofAdmin(new Installer(Release.unpacked(), shell.desk(), "slipway", Map.of()), master);
    }
}
