package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Production;
import io.slipway.client.SlipwayClient;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The production check and expiring tokens, on a complete master. */
class ProductionTest {
    private static PolicyCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = PolicyCluster.start(folder, true);
        cluster.addDeveloper("ann", "/shop");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String run(String user, int exitCode, String line) {
        StringWriter said = new StringWriter();
        assertThat(cluster.cli(user, "slipway " + line, said, said))
                .as("%s: %s", line, said)
                .isEqualTo(exitCode);
        return said.toString();
    }

    private static Map<String, String> commands(String user) {
        return new SlipwayClient(cluster.as(user))
                .production().gaps().stream().collect(Collectors.toMap(Production.Gap::id, Production.Gap::next));
    }

    @Test
    void gapsCloseWithTheirCauseAndOtherTeamsDoNotSeeThem() {
        cluster.ok(
                PolicyCluster.ADMIN,
                "POST",
                "/v2/apps",
                "{'id':'/bank/web','cmd':'true','labels':{'HAPROXY_GROUP':'external'}}");
        String gap = "no-health-check:/bank/web";
        assertThat(commands("ann")).containsKey("one-master").doesNotContainKey(gap);

        assertThat(commands(PolicyCluster.ADMIN)).containsKey(gap);
        cluster.ok(
                PolicyCluster.ADMIN,
                "PUT",
                "/v2/apps/bank/web?force=true",
                "{'healthChecks':[{'protocol':'MESOS_HTTP'}]}");
        assertThat(commands(PolicyCluster.ADMIN)).doesNotContainKey(gap).containsKey("no-heartbeat");
        run(PolicyCluster.ADMIN, 0, "alert add alive --type heartbeat --to " + cluster.url() + "/ping");
        assertThat(commands(PolicyCluster.ADMIN))
                .doesNotContainKey("no-heartbeat")
                .containsKey("no-receiver");
    }

    @Test
    void anOperatorAcceptsGapsByNameUntilNoneIsOpen() {
        assertThat(run("ann", 1, "health --production")).contains("open       one-master", "next: slipway master add");
        run("ann", 1, "health --production --accept one-master --reason mine");
        run(PolicyCluster.ADMIN, 2, "health --production --accept one-master");
        assertThat(run(PolicyCluster.ADMIN, 1, "health --accept one-mastr --reason test"))
                .contains("did you mean one-master?");

        String all = commands(PolicyCluster.ADMIN).keySet().stream()
                .map(id -> " --accept " + id)
                .collect(Collectors.joining());
        run(PolicyCluster.ADMIN, 0, "health --production --reason staging" + all);
        assertThat(run("ann", 0, "health --production")).contains("ready", "accepted   one-master: staging (admin)");

        run(PolicyCluster.ADMIN, 0, "health --production --reopen one-master");
        assertThat(run("ann", 1, "health --production --json")).contains("1 open gap");
    }

    @Test
    void aTokenInASecretBecomesAProblemThatANewOneEnds() {
        SlipwayClient admin = new SlipwayClient(cluster.as(PolicyCluster.ADMIN));
        admin.secrets()
                .create(
                        "shop/ci",
                        admin.accounts()
                                .newToken("first", "1s", Optional.of("ann"))
                                .token());
        SlipwayClient ann = new SlipwayClient(cluster.as("ann"));
        BooleanSupplier listed = () ->
                ann.problems().problems().stream().anyMatch(one -> one.id().equals("token-expiring:/shop/ci"));
        Await.until("the problem", listed::getAsBoolean);

        admin.secrets()
                .change(
                        "shop/ci",
                        admin.accounts()
                                .newToken("second", "90d", Optional.of("ann"))
                                .token());
        Await.until("its end", () -> !listed.getAsBoolean());
    }
}
