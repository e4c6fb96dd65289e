package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team's developer manages users and passwords on {@code slipway up --auth}. As root, the node is confined. */
@LongTest(guards = {"postgresql", "access"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class PostgresUsersSystemTest {
    private static final String DB = "slipway service shop/db ";

    @TempDir
    Path folder;

    private TypedCommands ann;

    @Test
    void usersHaveTheirPermissionsAndFollowTheirSecrets() {
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--auth")) {
            shell(cluster, cluster.logIn("admin", AuthSystemTest.passwordIn(cluster)))
                    .run("""
                    slipway team create shop
                    echo open-sesame-42 | slipway auth user add ann --role developer:/shop --password-stdin
                    """);
            ann = shell(cluster, Slipway.at(cluster.url()).logIn("ann", "open-sesame-42"));
            try {
                assertThat(ann.run("""
                        slipway auth token create db --expires 366d | slipway secret create shop/account
                        echo chosen | slipway secret create shop/db/users/blog
                        slipway package install postgresql --wait --timeout 3m --set service.name=shop/db \
                            --set service.account-token=shop/account --set postgresql.databases=shop,blog
                        slipway service shop/db shell -- -c 'CREATE TABLE t (n serial)'
                        """)).doesNotContain("cannot start");
                permissions();
                passwords();
                deletion();
            } catch (AssertionError e) {
                throw ann.withLog("shop/db --stderr", e);
            }
        }
    }

    private TypedCommands shell(Slipway cluster, String token) {
        return new TypedCommands(folder, Map.of("SLIPWAY_URL", cluster.url(), "SLIPWAY_TOKEN", token));
    }

    /** A command that runs a statement in the database {@code shop} with saved settings. */
    private static String as(String settings, String statement) {
        return ". ./" + settings + "; psql -XAtw -d shop -c '" + statement + "'";
    }

    private void permissions() {
        assertThat(ann.run(DB + "user config blog | tee blog")).contains("PGPASSWORD=chosen\n", "PGDATABASE=blog\n");
        assertThat(ann.run(2, as("blog", "TABLE t"))).contains("permission denied for database");
        ann.run(DB + "user create bob --read shop; " + DB + "user config bob >bob; " + as("bob", "TABLE t"));
        String insert = as("bob", "INSERT INTO t DEFAULT VALUES");
        assertThat(ann.run(1, insert)).contains("permission denied for table");
        assertThat(ann.run(1, DB + "user create eve --read shpo")).contains("no database 'shpo'");
        assertThat(ann.run("slipway secret list; " + DB + "user list")).doesNotContain("users/eve", "\neve");
        ann.run(DB + "user update bob --write shop; " + insert);
    }

    private void passwords() {
        ann.run(DB + "user password bob; " + DB + "user config bob >second; " + as("second", "TABLE t"));
        assertThat(ann.run(2, as("bob", "TABLE t"))).contains("password authentication failed");

        assertThat(ann.run("""
                slipway secret create shop/db/users/bob --replace --restart <<'END'
                it's \\q "$x" :y
                END
                slipway service shop/db user config bob >third
                """)).doesNotContain("Restarting");
        ann.await(as("third", "SELECT 1234567"), "1234567");
        ann.run("slipway secret rollback shop/db/users/bob");
        ann.await(as("second", "SELECT 1234567"), "1234567");
    }

    private void deletion() {
        assertThat(ann.run(1, DB + "user delete shop --yes")).contains("comes from the options");
        assertThat(ann.run(1, "slipway secret delete shop/db/users/shop --yes")).contains("needed by app /shop/db");
        String inSession = as("second", "\\! " + DB + "user delete bob --yes") + " -c 'SELECT pg_sleep(60)'";
        assertThat(ann.run(2, inSession)).contains("the user bob is deleted", "connection to server was lost");
    }
}
