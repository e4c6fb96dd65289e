package io.slipway.node.policy;

import static io.slipway.node.policy.PolicyCluster.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.TeamChange;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of object against the API and its commands: creating never replaces, and an edit loses no other. */
@SlowTest
class OverwritingTest {
    private static final String POD = "{'id':'/pod','scaling':{'kind':'fixed','instances':0},'containers':[{'name':'c',"
            + "'resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'echo #'}}}]}";
    private static final String JOB = "{'id':'job','run':{'cmd':'echo #','cpus':0.1,'mem':32}}";
    private static final String QUOTA = "POST /mesos/api/v1 {'type':'UPDATE_QUOTA','update_quota':{'quota_configs':"
            + "[{'role':'role','limits':{'cpus':{'value':#}}}]}}";
    private static final String GROUP = "{'id':'/group','apps':[{'id':'a','cmd':'echo #','instances':0}]}";
    private static final String APP = "{'id':'/app','cmd':'echo #','instances':0}";
    private static PolicyCluster cluster;
    private static Path folder;
    private static String hook;

    /**
     * In requests and commands, # stands for a number that differs each time.
     *
     * @param add the command that creates it, with FILE for the body of {@code create}; empty if there is none
     */
    private record Kind(String path, String create, String edit, String add) {
        @Override
        public String toString() {
            return path;
        }

        String version() {
            HttpResponse.Full answer = cluster.send(ADMIN, "GET", path.replaceFirst("/receivers/.*", ""), "");
            return answer.headers().first("ETag").orElseGet(() -> {
                JsonNode all = Json.parse(answer.body());
                String name = all.has("roles") ? "role" : "hook";
                return all.path(all.has("roles") ? "roles" : "receivers")
                        .valueStream()
                        .filter(row -> row.path("name").asText().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .findValue("version")
                        .toString();
            });
        }
    }

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException, GeneralSecurityException {
        folder = temporary;
        cluster = PolicyCluster.start(folder, true);
        hook = "http://127.0.0.1:" + Ports.free();
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        Files.writeString(
                folder.resolve("key.pem"),
                "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PUBLIC KEY-----\n");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static List<Kind> kinds() {
        String team = "/slipway/v1/teams/team";
        String user = "/acs/api/v1/users/user";
        String receiver = "/slipway/v1/alerts/receivers/hook";
        String secret = "/secrets/v1/secret/default/secret";
        return List.of(
                new Kind(
                        "/v2/apps/app",
                        "PUT /v2/apps/app " + APP,
                        "PATCH /v2/apps/app?force=true " + APP,
                        "app add FILE"),
                new Kind("/v2/pods/pod", "POST /v2/pods " + POD, "PUT /v2/pods/pod?force=true " + POD, "pod add FILE"),
                new Kind(
                        "/v2/groups/group",
                        "PUT /v2/groups/group " + GROUP,
                        "PUT /v2/groups/group?force=true " + GROUP,
                        "group add FILE"),
                new Kind("/v1/jobs/job", "POST /v1/jobs " + JOB, "PUT /v0/scheduled-jobs/job " + JOB, "job add FILE"),
                new Kind(
                        team,
                        "PUT " + team + " {'limits':{'cpus':#}}",
                        "PATCH " + team + " {'accounts':[{'name':'a#','role':'viewer'}]}",
                        "team create team --cpus #"),
                new Kind("/mesos/roles", QUOTA, QUOTA, ""),
                new Kind(
                        user,
                        "PUT " + user + " {'password':'a long password #'}",
                        "PATCH " + user + " {'password':'a long password #'}",
                        "auth user add user --public-key " + folder.resolve("key.pem")),
                new Kind(
                        receiver,
                        "PUT " + receiver + " {'url':'" + hook + "','everySeconds':#0}",
                        "PATCH " + receiver + " {'everySeconds':#0}",
                        "alert add hook --every #m --to " + hook),
                new Kind(
                        secret,
                        "PUT " + secret + " {'value':'#'}",
                        "PATCH " + secret + " {'value':'#'}",
                        "secret create secret --generate"));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void creatingNeverReplacesAndOnlyOneEditOfAVersionIsMade(Kind kind) throws IOException {
        assertThat(send(kind.create(), 1, "If-None-Match", "*").join().status()).isIn(200, 201);
        String read = kind.version();

        HttpResponse.Full again = send(kind.create(), 2, "If-None-Match", "*").join();
        assertThat(again.status()).as(again.text()).isIn(409, 412);
        if (!kind.add().isEmpty()) {
            Path file = Files.writeString(
                    folder.resolve("new.json"), filled(kind.create().split(" ", 3)[2], 3));
            PolicyCluster.Output added =
                    cluster.cli(ADMIN, "slipway " + filled(kind.add(), 3).replace("FILE", file.toString()));
            assertThat(added.exitCode()).as(added.text()).isEqualTo(1);
            assertThat(added.text()).containsPattern("exists|already");
        }
        assertThat(kind.version()).isEqualTo(read);

        List<HttpResponse.Full> edits =
                IntStream.range(4, 8).mapToObj(number -> send(kind.edit(), number, "If-Match", read)).toList().stream()
                        .map(CompletableFuture::join)
                        .toList();
        assertThat(edits)
                .filteredOn(answer -> answer.status() >= 300)
                .hasSize(3)
                .allSatisfy(answer -> {
                    assertThat(answer.status()).isEqualTo(412);
                    assertThat(answer.text()).contains("\"code\":\"changed\"");
                });
        assertThat(kind.version()).isNotEqualTo(read);

        String delete = "DELETE " + kind.path().replace("/mesos/roles", "/mesos/quota/role") + "?force=true {}";
        assertThat(send(delete, 0, "If-Match", read).join().status()).isEqualTo(412);
        HttpResponse.Full deleted = send(delete, 0, "If-Match", kind.version()).join();
        assertThat(deleted.status()).as(deleted.text()).isLessThan(300);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            team create kept --cpus 3 --mem 77m           | team update kept --cpus 4       | team show kept --json
            quota set other --cpus 3 --mem 77m            | quota set other --disk 100m     | quota list --json
            job add kept.a --cmd true --mem 77            | job update kept.a --cpus 0.3    | job show kept.a --json
            alert add kept --to HOOK --every 77s          | alert update kept --severity critical | alert list --json
            """)
    void aCommandChangesOnlyWhatItNames(String create, String edit, String show) {
        cluster.admin("slipway " + create.replace("HOOK", hook));
        cluster.admin("slipway " + edit);
        assertThat(cluster.admin("slipway " + show)).containsPattern("\" : 77\\b");
    }

    @Test
    void anEditThatReadsFirstDoesNotUndoWhatCameBetween() {
        SlipwayClient client = new SlipwayClient(cluster.as(ADMIN));
        cluster.admin("slipway job add raced --cmd true");
        assertChanged(() -> client.jobs().edit("raced", read -> {
            cluster.admin("slipway job update raced --mem 99");
            return read.json();
        }));

        cluster.admin("slipway quota set raced --cpus 1");
        var quota = client.quotas().list().stream()
                .filter(one -> one.role().equals("raced"))
                .findFirst()
                .orElseThrow();
        cluster.admin("slipway quota set raced --mem 99m");
        assertChanged(() -> client.quotas().replace(quota, Map.of(), Map.of(), false));

        String version = client.teams()
                .create("racers", TeamChange.NONE, false)
                .json()
                .get("version")
                .text("");
        cluster.admin("slipway team update racers --description theirs");
        assertChanged(() ->
                client.expecting(version).teams().update("racers", TeamChange.NONE.withDescription("mine"), false));
    }

    @Test
    void aTeamWhoseCreationGotNoAnswerIsCompleted() {
        AtomicBoolean lose = new AtomicBoolean(true);
        SlipwayClient client = new SlipwayClient(new LoopbackTransport(request -> cluster.as(ADMIN)
                .send(request)
                .thenApply(answer -> request.method().equals("PUT") && lose.getAndSet(false)
                        ? HttpResponse.message(502, "the leader has not answered")
                        : answer)));
        assertThat(client.teams().create("twice", TeamChange.NONE, false).name())
                .isEqualTo("twice");

        lose.set(true);
        assertThatThrownBy(() -> client.teams().create("twice", TeamChange.NONE.withDescription("mine"), false))
                .isInstanceOf(ClientException.class);
        assertThat(cluster.admin("slipway team show twice")).doesNotContain("mine");
    }

    @Test
    void aRunThatIsRequestedTwiceStartsOnce() {
        cluster.admin("slipway job add once --cmd true");
        List<String> runs = List.of("a", "a", "b").stream()
                .map(key -> send("POST /v1/jobs/once/runs {}", 0, "Idempotency-Key", key)
                        .join())
                .map(answer -> Json.parse(answer.body()).path("id").asText())
                .toList();
        assertThat(runs.get(1)).isEqualTo(runs.get(0)).isNotEqualTo(runs.get(2)).isNotEmpty();
        assertThat(Json.parse(cluster.ok(ADMIN, "GET", "/v1/jobs/once/runs", "")))
                .hasSize(2);
    }

    @Test
    void pausingAndResumingTurnsOnNoScheduleThatWasOff() {
        String schedules =
                "'schedules':[{'id':'on','cron':'0 3 * * *'},{'id':'off','cron':'0 4 * * *','enabled':false}]";
        cluster.ok(
                ADMIN,
                "POST",
                "/v0/scheduled-jobs",
                "{'id':'two','run':{'cmd':'true','cpus':0.1,'mem':32}," + schedules + "}");
        assertThat(cluster.admin("slipway job pause two")).contains("Disabled the schedules on of job two");
        assertThat(cluster.cli(ADMIN, "slipway job resume two").text()).contains("--schedule");
        cluster.admin("slipway job resume two --schedule on");
        assertThat(Json.parse(cluster.ok(ADMIN, "GET", "/v1/jobs/two/schedules", "")))
                .filteredOn(one -> one.path("enabled").asBoolean())
                .extracting(one -> one.path("id").asText())
                .containsExactly("on");
    }

    @Test
    void whatIsRefusedLeavesNothingBehind() throws IOException {
        String user = "/acs/api/v1/users/half";
        String body = "{'password':'a long password','grants':[{'role':'admin','path':'/shop'}]}";
        assertThat(cluster.send(ADMIN, "PUT", user, body).status()).isEqualTo(400);
        String add = "slipway auth user add half --role admin:/shop --public-key " + folder.resolve("key.pem");
        assertThat(cluster.cli(ADMIN, add).text()).contains("is for the whole cluster");
        assertThat(cluster.send(ADMIN, "GET", user, "").status()).isEqualTo(404);

        assertThat(cluster.cli(ADMIN, "slipway alert add typo --team shpo --to " + hook)
                        .text())
                .contains("there is no team 'shpo'; correct");
        assertThat(cluster.cli(ADMIN, "slipway alert silence --kind disk-ful --for 1h")
                        .text())
                .contains("no kind of problem 'disk-ful'", "disk-full");
        assertThat(cluster.admin("slipway alert list")).doesNotContain("typo", "disk-ful");
        cluster.admin("slipway alert silence --kind clock-wrong --for 1h");
        assertThat(cluster.send(ADMIN, "PUT", "/secrets/v1/secret/default/shop/", "{'value':'a'}")
                        .text())
                .contains("is a folder");

        Path files = Files.createDirectories(folder.resolve("applied"));
        Files.writeString(
                files.resolve("alerts.yaml"),
                "folder: {name: alerts}\nquotas: {early: {limits: {cpus: 1}}}\nreceivers: {typo: {urlSecret: url, teams: [shpo]}}\n");
        assertThat(cluster.cli(ADMIN, "slipway apply " + files).text()).contains("there is no team 'shpo'");
        assertThat(cluster.admin("slipway quota list")).doesNotContain("early");
    }

    @Test
    void aReceiverMayWatchAPathThatHasAGroupButNoTeam() {
        cluster.ok(ADMIN, "PUT", "/v2/groups/loose", "{}");
        assertThat(cluster.admin("slipway alert add loose --team loose --to " + hook))
                .contains("what runs at /loose");
    }

    @Test
    void theAuditLogSaysWhatWasDoneToWhat() {
        cluster.addAgent("10.0.0.7", "");
        cluster.addDeveloper("ann", "/elsewhere");
        cluster.admin("slipway node drain 10.0.0.7");
        cluster.admin("slipway quota set audited --cpus 5");
        cluster.ok(ADMIN, "POST", "/v2/apps", "{'id':'/audited','cmd':'run','instances':0}");
        cluster.ok(ADMIN, "PUT", "/v2/apps/audited?dryRun=true", "{'env':{'KEY':'a long password'},'instances':7}");
        cluster.admin("slipway team create crew --owner ann");
        cluster.admin("slipway team update crew --remove --owner ann");
        Await.until(
                "the last line",
                () -> cluster.admin("slipway audit -n 1000 --json").contains("remove=(members=(ann))"));
        assertThat(cluster.admin("slipway audit -n 1000 --json"))
                .contains("\"concerns\" : \"10.0.0.7\"", "DRAIN_AGENT agent_id=", "members=(name=ann role=owner)")
                .contains("quota_configs=(role=audited limits=(cpus=5", "role=developer path=/elsewhere")
                .contains("dry run env instances=7")
                .doesNotContain("a password for tests", "a long password", hook);
    }

    private static void assertChanged(Runnable edit) {
        assertThatThrownBy(edit::run)
                .isInstanceOfSatisfying(
                        ClientException.class,
                        refusal -> assertThat(refusal.is(ErrorCode.CHANGED)).isTrue());
    }

    private static String filled(String text, int number) {
        return text.replace("#", String.valueOf(number)).replace('\'', '"');
    }

    /** @param request its method, path and body */
    private static CompletableFuture<HttpResponse.Full> send(String request, int number, String header, String value) {
        String[] parts = filled(request, number).split(" ", 3);
        Headers headers = Headers.of("Content-Type", "application/json", header, value);
        return cluster.as(ADMIN)
                .send(HttpRequest.of(parts[0], parts[1], headers, parts[2].getBytes(StandardCharsets.UTF_8)));
    }
}
