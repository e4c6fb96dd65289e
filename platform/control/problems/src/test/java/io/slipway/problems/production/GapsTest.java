package io.slipway.problems.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.problems.production.ClusterFacts.Agent;
import io.slipway.problems.production.ClusterFacts.Backups;
import io.slipway.problems.production.ClusterFacts.Data;
import io.slipway.problems.production.ClusterFacts.Masters;
import io.slipway.problems.production.ClusterFacts.Network;
import io.slipway.problems.production.ClusterFacts.Protection;
import io.slipway.problems.production.ClusterFacts.Receivers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GapsTest {
    private final List<RunSpec> specs = new ArrayList<>();
    private final List<Data> data = new ArrayList<>();

    /** Of a cluster that has no gap of its own. */
    private ClusterFacts facts() {
        return new ClusterFacts(
                new Masters(3, true, true, true, true),
                List.of(new Agent("a", true, true), new Agent("b", true, true)),
                new Network(true, true, true, true),
                new Backups(Optional.of("s3://backups/prod"), false, true, true),
                data,
                new Receivers(true, true),
                specs,
                path -> path.toString().startsWith("/ops"),
                path -> path.toString().equals("/edge2") ? 2 : 1,
                Map.of("/declared", "folder.yaml"));
    }

    private List<String> gaps() {
        return ids(facts());
    }

    private static List<String> ids(ClusterFacts facts) {
        return ClusterGaps.find(facts).stream().map(Gap::id).toList();
    }

    private void app(String id, int instances, String more) {
        specs.add(AppJson.read(Json.parse("{'id':'%s','cmd':'true','instances':%d%s}"
                .formatted(id, instances, more)
                .replace('\'', '"'))));
    }

    private void install(String name, String id, int instances, String options) {
        String encoded =
                Base64.getEncoder().encodeToString(options.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        app(id, instances, ",'labels':{'DCOS_PACKAGE_NAME':'%s','DCOS_PACKAGE_OPTIONS':'%s'}".formatted(name, encoded));
    }

    @Test
    void eachMissingPartOfAClusterIsOneGap() {
        assertThat(gaps()).isEmpty();
        assertThat(ids(new ClusterFacts(
                        new Masters(1, true, true, false, false),
                        List.of(new Agent("a", true, false), new Agent("b", false, true)),
                        new Network(true, false, false, false),
                        new Backups(Optional.of("/var/backups"), true, true, false),
                        data,
                        new Receivers(false, false),
                        specs,
                        path -> false,
                        path -> 0,
                        Map.of())))
                .containsExactly(
                        ("local-backups backup-unread no-receiver no-heartbeat one-master disk-unlimited logs-not-forwarded"
                                        + " plain-secrets policies-not-enforced open-teams open-ports plain-network")
                                .split(" "));
    }

    @Test
    void theNetworkOfAnInstalledClusterIsChangedInItsFile() {
        assertThat(plainNetwork(true).cause()).endsWith("set 'network-wireguard: true' in cluster.yaml first");
        assertThat(plainNetwork(true).next()).isEqualTo("slipway install");
        assertThat(plainNetwork(false).next()).isEqualTo("slipway network on --wireguard");
    }

    private Gap plainNetwork(boolean installed) {
        ClusterFacts facts = new ClusterFacts(
                new Masters(3, true, installed, true, true),
                List.of(new Agent("a", true, true), new Agent("b", true, true)),
                new Network(true, false, false, false),
                facts().backups(),
                data,
                facts().receivers(),
                specs,
                _ -> false,
                _ -> 0,
                Map.of());
        return ClusterGaps.find(facts).getLast();
    }

    @Test
    void dataNeedsABackupOnAnyNumberOfNodes() {
        app("/shop/files", 3, "");
        install("postgresql", "/shop/one", 1, "{}");
        install("postgresql", "/shop/three", 3, "{}");
        Stream.of("/shop/files", "/shop/one", "/shop/three")
                .forEach(id -> data.add(new Data(id, id, Protection.NO_BACKUP, false)));
        data.add(new Data("/shop/files", "/shop/files", Protection.READ_BACK, false));
        data.add(new Data("/shop/own", "/shop/own", Protection.SWITCHED_OFF, true));
        data.add(new Data("/shop", "/shop/uploads", Protection.UNREAD, false));
        data.add(new Data("/shop/nfs", "/shop/nfs", Protection.OUT_OF_REACH, false));

        assertThat(gaps())
                .containsExactly(
                        "unprotected-data:/shop/files",
                        "unprotected-data:/shop/nfs",
                        "unprotected-data:/shop/one",
                        "unprotected-data:/shop/three",
                        "backup-unread:/shop/uploads");
    }

    @Test
    void runningWorkloadsNeedLoginsHealthChecksAndConfinement() {
        install("kafka", "/a/kafka", 3, "{'security':{'login':false,'admin-password':''}}");
        install("kafka", "/b/kafka", 3, "{'security':{'admin-password':'b/admin'}}");
        install("cassandra", "/b/cassandra", 3, "{'security':{'login':true}}");
        install("kairosdb", "/b/kairosdb", 1, "{'security':{'login':true}}");
        install("spark", "/b/spark", 1, "{'security':{'login':true}}");
        install("registry", "/registry", 1, "no JSON");
        install("monitoring", "/stopped", 0, "{}");
        install("edge", "/edge", 1, "{}");
        install("edge", "/edge2", 2, "{}");
        app("/a/web", 1, ",'labels':{'HAPROXY_GROUP':'external'}");
        app("/b/web", 1, ",'labels':{'HAPROXY_GROUP':'external'},'healthChecks':[{'protocol':'MESOS_HTTP'}]");
        app("/ops/one", 1, "");
        app("/ops/two", 1, "");

        assertThat(gaps())
                .containsExactly(
                        "no-floating-address:/edge2",
                        "no-health-check:/a/web",
                        "no-login:/a/kafka",
                        "no-login:/registry",
                        "one-edge:/edge",
                        "unconfined:/ops");
    }

    @Test
    void kafkaGetsItsLoginInTwoSteps() {
        install("kafka", "/a", 3, "{}");
        install("kafka", "/b", 3, "{'security':{'login':true,'keep-open':true}}");

        assertThat(ClusterGaps.find(facts()))
                .map(Gap::next)
                .containsExactly(
                        "slipway package update kafka --app-id /a --set security.login=true --set security.keep-open=true",
                        "slipway package update kafka --app-id /b --set security.keep-open=false");
    }

    @Test
    void aSecondEdgeCountsWhenItHasAHostAndTheOptionsOfAFolderGoIntoItsFile() {
        install("edge", "/by-hand", 1, "{}");
        install("edge", "/crowded", 2, "{}");
        install("edge", "/declared", 1, "{}");

        assertThat(ClusterGaps.find(facts()))
                .map(Gap::next)
                .containsExactly(
                        "slipway package update edge --app-id /by-hand --set node.every-agent=true",
                        "slipway install add-node HOST",
                        "slipway apply FOLDER");
    }
}
