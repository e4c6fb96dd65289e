package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.alerts.http.AlertsApi;
import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.AlertsCore;
import io.slipway.http.paths.Sight;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.testing.SlowTest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertsTest {
    private final SimulatedAlerts cluster = new SimulatedAlerts(1);

    @Test
    void routesByTeamAndSeverity() {
        cluster.add("all", "");
        cluster.add("shop", ",'teams':['/shop'],'severity':'critical'");
        cluster.add("rest", ",'fallback':true");
        cluster.begin("/shop/db", true);
        cluster.begin("/shop/web", false);
        cluster.begin("/shopping", true);
        cluster.begin("node", true);
        cluster.pass(3);

        assertThat(cluster.heard("all")).hasSize(4);
        assertThat(cluster.heard("shop")).containsExactly("FIRING /shop/db");
        assertThat(cluster.heard("rest")).containsExactly("FIRING /shop/web", "FIRING /shopping", "FIRING node");
    }

    @Test
    void sendsANewSeverityButNoNewCause() {
        cluster.add("ops", "");
        Problem disk = cluster.begin("node", false);
        cluster.pass(20);
        cluster.problems.put("node", disk.withCause("fuller"));
        cluster.pass(20);
        cluster.problems.put("node", disk.criticalIf(true));
        cluster.pass(20);

        assertThat(cluster.got("ops")).extracting(Alert::problem).containsExactly(disk, disk.criticalIf(true));
    }

    @Test
    void silenceHoldsBackStartsAndRemindersButNoEnds() {
        cluster.add("ops", ",'everySeconds':100");
        cluster.begin("/shop/told", true);
        cluster.pass(20);
        cluster.call(400, "PUT", "/silences/a", "{'path':'shop/','seconds':300}");
        cluster.call(200, "PUT", "/silences/a", "{'path':'shop','seconds':300}");
        cluster.begin("/shop/brief", true);
        cluster.begin("/shop/lasting", true);
        cluster.pass(200);
        cluster.log.takeSnapshots();
        cluster.pass(1);
        cluster.crash();
        cluster.problems.keySet().retainAll(Set.of("/shop/lasting"));
        cluster.pass(50);
        assertThat(cluster.heard("ops")).containsExactly("FIRING /shop/told", "RESOLVED /shop/told");
        assertThat(cluster.metrics()).contains("alerts_silenced{id=\"down:/shop/lasting\"} 1");

        cluster.pass(170);
        assertThat(cluster.heard("ops")).hasSize(4).endsWith("FIRING /shop/lasting", "REMINDER /shop/lasting");
        assertThat(cluster.events).last().asString().startsWith("silence-ended");
    }

    @Test
    void deadReceiverIsAProblemForTheOthersAndCatchesUpAtItsNewUrl() {
        cluster.add("dead", "");
        cluster.add("well", "");
        cluster.down.add("dead");
        cluster.begin("/db", true);
        cluster.pass(30);
        assertThat(cluster.alerts.health().problems()).isEmpty();
        cluster.pass(15);
        Problem failing = cluster.alerts.health().problems().get(0);
        assertThat(failing.id()).isEqualTo("receiver-failing:dead");
        cluster.crash();
        assertThat(cluster.alerts.health().problems()).containsExactly(failing);

        cluster.problems.put("dead", failing);
        cluster.pass(600);
        assertThat(cluster.attempts).hasSizeLessThan(40);
        cluster.call(200, "PATCH", "/receivers/dead", "{'url':'https://new.example/'}");
        cluster.down.clear();
        cluster.pass(15);

        assertThat(cluster.heard("well")).containsExactly("FIRING /db", "FIRING dead");
        assertThat(cluster.heard("dead")).containsExactly("FIRING /db");
        assertThat(cluster.alerts.health().problems()).isEmpty();
    }

    @Test
    void failedTestCountsUntilASuccessOrANewUrl() {
        cluster.add("ops", "");
        cluster.down.add("ops");
        cluster.call(424, "POST", "/receivers/ops/test", "");
        assertThat(cluster.call(200, "PATCH", "/receivers/ops", "{'fallback':true}"))
                .contains("failing");
        assertThat(cluster.call(200, "PATCH", "/receivers/ops", "{'url':'https://new.example/'}"))
                .contains("active");

        cluster.call(424, "POST", "/receivers/ops/test", "");
        cluster.down.clear();
        cluster.call(200, "POST", "/receivers/ops/test", "");
        assertThat(cluster.call(200, "GET", "", "")).contains("active");
    }

    @Test
    @SlowTest
    void stormLargerThanTheOutboxArrivesInFewRequests() {
        cluster.add("chat", ",'type':'slack'");
        cluster.add("hook", "");
        cluster.tooLarge = message ->
                message.receiver().name().equals("hook") && message.alerts().size() > 50;
        int count = AlertsCore.WAITING_MAX + 100;
        IntStream.range(0, count).forEach(i -> cluster.begin("/app-" + i, true));
        cluster.pass(200);

        assertThat(cluster.messages("chat")).hasSize(2);
        assertThat(Set.copyOf(cluster.heard("chat"))).hasSize(count);
        assertThat(cluster.heard("hook")).isEqualTo(cluster.heard("chat"));
    }

    @Test
    void heartbeatStopsWhenProblemsAreNotWatchedOrNobodyLeads() {
        cluster.add("alive", ",'type':'heartbeat'");
        cluster.begin("/db", true);
        cluster.pass(150);
        assertThat(cluster.messages("alive")).hasSize(3);
        assertThat(cluster.got("alive")).isEmpty();

        Optional<ProblemList> last = cluster.list();
        cluster.source = () -> last;
        cluster.pass(600);
        cluster.log.loseLeadership(0);
        cluster.source = cluster::list;
        cluster.pass(600);
        assertThat(cluster.messages("alive")).hasSize(4);

        cluster.log.lead();
        cluster.pass(3);
        assertThat(cluster.messages("alive")).hasSize(5);
    }

    @Test
    void developersSilenceAndSeeOnlyTheirOwn() {
        cluster.add("bank", ",'teams':['bank']");
        cluster.add("ops", ",'token':'s3cret'");
        cluster.begin("/shop/db", true);
        cluster.begin("/bank/db", true);
        cluster.begin("node", true);
        cluster.call(200, "PUT", "/silences/theirs", "{'path':'/bank','seconds':60}");
        cluster.user = new AlertsApi.User("ann", false, path -> path.startsWith("/shop"), Map.of());
        cluster.sight = new Sight() {
            @Override
            public boolean sees(String path) {
                return path.startsWith("/shop");
            }

            @Override
            public boolean seesTask(String id) {
                return false;
            }
        };

        cluster.call(200, "PUT", "/silences/a", "{'problem':'down:/shop/db','seconds':60}");
        cluster.call(404, "PUT", "/silences/b", "{'problem':'down:/bank/db','seconds':60}");
        cluster.call(403, "PUT", "/silences/b", "{'problem':'down:node','seconds':60}");
        cluster.call(403, "PUT", "/silences/b", "{'kind':'down','seconds':60}");
        cluster.call(403, "PUT", "/silences/theirs", "{'path':'/shop','seconds':60}");
        cluster.call(403, "DELETE", "/silences/theirs", "");
        cluster.call(200, "PUT", "/silences/c", "{'problem':'down:node','path':'/shop','seconds':60}");
        assertThat(cluster.metrics()).doesNotContain("down:node");
        assertThat(cluster.call(200, "GET", "", ""))
                .contains("\"ops\"", "\"by\":\"ann\"")
                .doesNotContain("bank", "hooks.example");
        cluster.call(204, "DELETE", "/silences/a", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            400 | PUT    | /receivers/a   | {'url':'ftp://a.example/s3cret'}           | URL is missing or not valid
            400 | PUT    | /receivers/a   | {'url':'https://a.example/s3cret x'}       | URL is missing or not valid
            400 | PUT    | /receivers/a   | {'url':s3cret}                             | not JSON
            400 | PUT    | /receivers/A   | {'url':'https://a.example'}                | lower-case
            400 | PUT    | /receivers/a   | {'type':'mail'}                            | expected webhook
            400 | PUT    | /receivers/a   | {'type':'heartbeat','teams':['a']}         | gets no problems
            400 | PUT    | /receivers/a   | {'type':'heartbeat','everySeconds':0}      | 10 s to 7 days
            409 | PUT    | /receivers/ops | {'url':'https://a.example'}                | alert update
            400 | PATCH  | /receivers/ops | {'url':'https://a.example'}                | for another server
            400 | PATCH  | /receivers/ops | {'token':'Bearer s3cret'}                  | one word
            400 | PATCH  | /receivers/ops | {'ca':'s3cret'}                            | PEM
            400 | PATCH  | /receivers/ops | {'team':'shop'}                            | is unknown
            400 | PATCH  | /receivers/ops | {'teams':[null]}                           | only contain text
            400 | PATCH  | /receivers/ops | {'severity':'high'}                        | warning or critical
            400 | PATCH  | /receivers/ops | {'type':'slack'}                           | cannot change
            404 | DELETE | /receivers/a   | {}                                         | no receiver
            400 | PUT    | /silences/a    | {'seconds':60}                             | name a problem
            400 | PUT    | /silences/a    | {'path':'/','seconds':9223372036854775807} | 90 days
            400 | PUT    | /silences/a    | {'path':'/shop/../bank','seconds':60}      | in the path
            """)
    void refusesWithAReasonAndWithoutSecrets(int status, String method, String path, String body, String reason) {
        cluster.add("ops", ",'token':'s3cret'");
        cluster.add("ops", ",'token':'s3cret'");

        assertThat(cluster.call(status, method, path, body)).contains(reason);
    }
}
