package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A team's developer runs three confined nodes of PostgreSQL on installed hosts. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"postgresql", "vips"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallPostgresTest {
    /** As in the package's page. */
    private static final String PROGRAMS = "postgresql patroni python3-etcd python3-idna etcd-server pgbackrest";

    private static final String PSQL =
            "PGPASSWORD=sesame timeout 15 psql -h shopdb.marathon.l4lb.thisdcos.directory -p %d -U app -Atqc '%s'";
    private static final String STATE = "slipway app status shop/db; slipway app log shop/db";
    private static final int PRIMARY = 5432;
    private static final int REPLICAS = 5433;

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("postgres"));
    private final List<TestHost> hosts = site.boot("master", "one", "two", "three");
    private final List<TestHost> agents = hosts.subList(1, 4);
    private Workstation developer;

    @Test
    void theFixedAddressesFollowThePrimaryWhenItsHostDies() {
        developer = install().ofNewDeveloper("shop");
        developer.run("printf sesame | slipway secret create shop/db/users/app");
        developer.run("slipway package install postgresql --set service.name=shop/db --set node.count=3"
                + " --wait --timeout 5m || { " + STATE + "; false; }");
        assertThat(agents.get(0).root("ps -C postgres,etcd,patroni -o uid= | sort -u"))
                .matches("7[0-9]{4}\n");
        developer.run("slipway service shop/db shell -- -c 'create table orders as select 1 as id'");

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

    private Workstation install() {
        PackageFolder packages = PackageFolder.download(site.folder("packages"), hosts.get(0), PROGRAMS);
        agents.parallelStream().forEach(host -> {
            packages.offerTo(host);
            host.root("systemctl mask etcd patroni postgresql postgresql@.service");
            PackageFolder.install(host, PROGRAMS);
        });
        hosts.forEach(TestHost::compileQuickly);
        installer.hosts(site.key(), hosts.subList(0, 1), agents, List.of());
        installer.add("dns: true");
        installer.run().orFail();
        Workstation admin = Workstation.ofAdmin(installer, hosts.get(0));
        admin.importPackages("postgresql");
        return admin;
    }
}
