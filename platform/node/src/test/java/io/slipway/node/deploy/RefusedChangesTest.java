package io.slipway.node.deploy;

import static io.slipway.node.policy.PolicyCluster.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each harmful mistake is refused for each kind and by each way in, except by Marathon's own routes. */
@SlowTest
class RefusedChangesTest {
    private static final String HOST = "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'shop.test'}";
    private static final String VIP = "'labels':{'VIP_0':'/db:5432'}";
    private static final String NAME =
            "'labels':{'DCOS_SERVICE_NAME':'shop','DCOS_SERVICE_PORT_INDEX':'0','DCOS_SERVICE_SCHEME':'http'}";

    /** The commands for Marathon's routes end with 1 if the masters refuse, and with 2 if they do themselves. */
    private static final List<Integer> REFUSED = List.of(1, 2);

    @TempDir
    static Path folder;

    private static PolicyCluster cluster;

    /**
     * @param field is added to a definition
     * @param ofPort is added to its port
     */
    private record Mistake(String id, String field, String ofPort, String error) {
        String app() {
            return "{'id':'%s','cmd':'run','portDefinitions':[{'name':'http'%s}],\n%s}".formatted(id, ofPort, field);
        }

        String pod() {
            return ("{'id':'%s','containers':[{'name':'a','exec':{'command':{'shell':'run'}},'resources':"
                            + "{'cpus':0.1,'mem':32},'endpoints':[{'name':'http','hostPort':0%s}]}],\n%s}")
                    .formatted(id, ofPort, field);
        }

        String of(String kind) {
            return switch (kind) {
                case "app" -> app();
                case "pod" -> pod();
                default -> "{'id':'/new','apps':[" + app() + "]}";
            };
        }
    }

    private static Mistake mistake(String field, String error) {
        return new Mistake("/new/web", field, "", error);
    }

    static Stream<Arguments> cells() {
        return Stream.of(
                        mistake("'lables':{}", "did you mean 'labels'"),
                        mistake("'labels':{'SLIPWAY_JDKK':'17'}", "did you mean SLIPWAY_JDK"),
                        mistake("'dependencies':['/dbb']", "depends on /dbb, which does not exist"),
                        mistake("'secrets':{'key':{'source':'new/key'}}", "no secret"),
                        mistake(HOST, "does not get shop.test while /live/web has it"),
                        mistake(HOST.replace("external", "externl").replace("shop", "new"), "correct the group"),
                        mistake(HOST.replace("shop.test", ".shop.test"), "expected names such as"),
                        mistake(HOST.replace("shop.test", "shop.test."), "expected names such as"),
                        mistake(NAME, "still belongs to /live/named"),
                        new Mistake("/new/web", "'labels':{}", "," + VIP, "is also used by /live/db"),
                        new Mistake("/new//web", "'labels':{}", "", "has an empty part"))
                .flatMap(mistake -> Stream.of("app", "pod", "group").map(kind -> Arguments.of(kind, mistake)));
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = PolicyCluster.start(folder, true);
        cluster.ok(ADMIN, "POST", "/v2/apps", "{'id':'/live/web','cmd':'run'," + HOST + "}");
        cluster.ok(ADMIN, "POST", "/v2/apps", "{'id':'/live/named','cmd':'run'," + NAME + "}");
        cluster.ok(ADMIN, "POST", "/v2/apps", "{'id':'/live/db','cmd':'run','portDefinitions':[{" + VIP + "}]}");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String run(List<Integer> exitCodes, String line) {
        StringWriter said = new StringWriter();
        assertThat(cluster.cli(ADMIN, "slipway " + line, said, said))
                .as(() -> line + ": " + said)
                .isIn(exitCodes);
        return said.toString();
    }

    private static String run(int exitCode, String line) {
        return run(List.of(exitCode), line);
    }

    private static Path file(String text) throws IOException {
        return Files.writeString(
                Files.createTempDirectory(folder, "files").resolve("web.json"), text.replace('\'', '"'));
    }

    private static SlipwayClient client() {
        return new SlipwayClient(cluster.as(ADMIN));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void isRefusedBeforeAnythingChanges(String kind, Mistake mistake) throws IOException {
        Path file = file(mistake.of(kind));
        for (String command : List.of("deploy -f ", "deploy --dry-run -f ", kind + " add ")) {
            assertThat(run(command.endsWith("add ") ? REFUSED : List.of(2), command + file))
                    .containsPattern("web.json:[12]: ")
                    .contains(mistake.error);
        }
        Files.writeString(
                file.resolveSibling("folder.yaml"),
                "{folder: {name: new, path: /new}, secrets: {new/first: {generate: true}}}");
        assertThat(run(2, "apply " + file.getParent()))
                .containsPattern("web.json:[12]: ")
                .contains(mistake.error);
        String one = kind.equals("pod") ? mistake.pod() : mistake.app();
        for (String path : List.of("", "?dryRun=true", "/plan")) {
            HttpResponse.Full response =
                    cluster.send(ADMIN, "POST", "/slipway/v1/releases" + path, "{'apps':[" + one + "]}");
            assertThat(response.text()).contains(mistake.error);
            assertThat(response.status()).isEqualTo(422);
        }

        assertThat(client().groups().find("/new")).isEmpty();
        assertThat(client().secrets().list("new")).isEmpty();
        cluster.ok(ADMIN, "POST", "/v2/" + kind + "s?dryRun=true", mistake.of(kind));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'descripton':'a'          | 'disk':0                            | did you mean 'description'
            'description':'a'         | 'secrets':{'k':{'source':'new/k'}}  | no secret
            'dependencies':[{'id':'b'}] | 'disk':0                          | no job 'b'
            """)
    void soIsAJob(String field, String ofRun, String error) throws IOException {
        String job = "{'id':'new.job',%s,'run':{'cmd':'run','cpus':0.1,'mem':32,%s}}".formatted(field, ofRun);
        Path file = file(job);
        Files.writeString(
                file.resolveSibling("folder.yaml"),
                "{folder: {name: new, path: /new}, secrets: {new/first: {generate: true}}}");

        assertThat(run(REFUSED, "job add " + file)).contains(error);
        assertThat(run(2, "apply " + file.getParent())).contains(error);
        assertThatThrownBy(() -> client().jobs().create(Json.parse(job.replace('\'', '"'))))
                .isInstanceOfSatisfying(
                        ClientException.class,
                        e -> assertThat(e.details().toString()).contains(error));
        assertThat(client().jobs().list()).isEmpty();
        assertThat(client().secrets().list("new")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{id: /new/web,\nimage: missing}",
                "{id: /new/web,\ncontainers: [{name: a, image: missing, resources: {cpus: 1, mem: 32}}]}",
                "services: {web: {\nimage: missing}}\nname: new"
            })
    void soIsAReleaseOfAnImageThatCannotBeResolved(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("image.yaml"), yaml);

        for (String command : List.of("deploy -f ", "deploy --dry-run -f ")) {
            assertThat(run(2, command + file))
                    .containsPattern("image.yaml:[12]: ")
                    .contains("the image missing of /new/web cannot be resolved: manifest unknown");
        }
        assertThat(client().groups().find("/new")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app add    | {id: /new/web, image: missing}
            pod add    | {id: /new/web, containers: [{name: a, image: missing, resources: {cpus: 1, mem: 32}}]}
            group add  | {id: /new, apps: [{id: web, image: missing}]}
            job add    | {id: new.web, run: {cpus: 1, mem: 32, docker: {image: missing}}}
            apply      | {id: new.web, run: {cpus: 1, mem: 32, docker: {image: missing}}}
            app update /live/db -f | {container: {docker: {image: missing}}}
            """)
    void soIsThatImageWithoutARelease(String command, String yaml) throws IOException {
        Path file = Files.writeString(Files.createTempDirectory(folder, "files").resolve("web.yaml"), yaml);
        Files.writeString(file.resolveSibling("folder.yaml"), "{folder: {name: new, path: /new}}");

        assertThat(run(REFUSED, command + " " + (command.equals("apply") ? file.getParent() : file)))
                .contains("web.yaml:1", "cannot be resolved: manifest unknown");
        assertThat(client().groups().find("/new")).isEmpty();
        assertThat(client().jobs().list()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deploy -f              | {id: /new/web, cmd: run, hosts: [""]}                      | is a variable empty
            deploy -f              | {id: /new/web, cmd: run, hosts: [a.test, " "]}             | is a variable empty
            deploy -f              | {id: /new/web, cmd: run, hosts: shop.test, instances: 0}   | while /live/web has it
            app add                | {id: /new/web, cmd: run, hosts: shop.test, instances: 0}   | while /live/web has it
            app update /live/db -f | {id: /live/copy, mem: 48}                                  | would change /live/db
            group update /live -f  | {id: /new, apps: []}                                       | would change /live
            """)
    void aFileThatWouldHitSomethingElseIsRefused(String command, String yaml, String error) throws IOException {
        Path file = Files.writeString(folder.resolve("other.yaml"), yaml);
        String before = client().groups().find("/").orElseThrow().get("version").text("");

        assertThat(run(REFUSED, command + " " + file)).contains("other.yaml:1", error);
        assertThat(client().groups().find("/").orElseThrow().get("version").text(""))
                .isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            teams: {%s: {}}                                          | root    | 2
            policies: {/%s: {rules: [deny unconfined]}}              | root    | 2
            teams: {%s: {}}                                          | team-%s | 0
            teams: {%1$s: {}}, policies: {/%1$s: {rules: [allow root]}} | root    | 0
            """)
    void aFolderIsJudgedByTheTeamsAndPoliciesThatItBrings(String brought, String user, int exitCode)
            throws IOException {
        String name = "t" + Math.floorMod((brought + user).hashCode(), 100_000);
        Path file =
                file("{'id':'/%s/web','cmd':'run','instances':0,'user':'%s'}".formatted(name, user.formatted(name)));
        Files.writeString(
                file.resolveSibling("folder.yaml"),
                "{folder: {name: %1$s}, secrets: {%1$s/first: {generate: true}}, %2$s}"
                        .formatted(name, brought.formatted(name)));

        String said = run(exitCode, "apply " + file.getParent());

        assertThat(said.contains("refuses user")).as(said).isEqualTo(exitCode != 0);
        assertThat(client().secrets().list(name)).hasSize(exitCode == 0 ? 1 : 0);
    }

    @Test
    void twoFilesWithOneHostAreNamed() throws IOException {
        Path web = file("{'id':'/new/web','cmd':'run','hosts':'twice.test'}");
        Files.writeString(web.resolveSibling("api.yaml"), "{id: /new/api, cmd: run, hosts: twice.test}");
        Files.writeString(web.resolveSibling("folder.yaml"), "{folder: {name: new, path: /new}}");

        assertThat(run(2, "apply " + web.getParent()))
                .containsPattern("web.json:1.*/new/web does not get twice.test")
                .containsPattern("api.yaml:1.*/new/api does not get twice.test");
    }

    @Test
    void aFolderWithAJobThatAPolicyRefusesChangesNothing() throws IOException {
        cluster.addDeveloper("ravi", "/ruled");
        Path file = file("{'id':'ruled.job','run':{'cpus':0.1,'mem':32,'docker':{'image':'a','privileged':true}}}");
        Files.writeString(
                file.resolveSibling("folder.yaml"),
                "{folder: {name: ruled, path: /ruled}, secrets: {ruled/first: {generate: true}}}");
        StringWriter said = new StringWriter();

        assertThat(cluster.cli("ravi", "slipway apply " + file.getParent(), said, said))
                .as(said::toString)
                .isEqualTo(2);
        assertThat(said.toString()).contains("web.json:1", "privileged");
        assertThat(client().secrets().list("ruled")).isEmpty();
    }

    @Test
    void anUpdateIsCheckedTooButMistakesThatRunHoldUpNothing() throws IOException {
        String flawed = "{'id':'/flawed','cmd':'one','instances':0,'dependencies':['/nothing']," + NAME + "}";
        cluster.ok(ADMIN, "POST", "/v2/apps", flawed);

        assertThat(run(2, "app update /live/db env.A=b")).contains("unknown field");
        assertThat(run(1, "app update /live/db dependencies=[\"/nothing\"]")).contains("which does not exist");
        assertThat(run(1, "app update /flawed cmd=two --force")).contains("which does not exist");
        assertThat(run(0, "app scale /flawed 1 --force")).contains("warning");
        run(0, "app restart /flawed --force");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "group remove /live/ --yes",
                "app remove /live//web",
                "app scale /live/web/ 0",
                "auth user grant admin developer /live/",
                "policy allow /live/ root",
                "alert silence --path /live/"
            })
    void anIdWithAnEmptyPartNamesNothing(String command) {
        assertThat(run(REFUSED, command)).contains("has an empty part");
        assertThat(client().apps().get("/live/web").instances()).isEqualTo(1);
    }

    @Test
    void strictAlsoRefusesWhatIsHarmless() throws IOException {
        Path unserved = file("{'id':'/early','cmd':'run','instances':1,'health':'/','hosts':'early.test'}");
        Path unchecked = file("{'id':'/early','cmd':'run $PORT0'}");

        assertThat(run(0, "deploy --dry-run -f " + unserved)).contains("warning: no edge routes early.test");
        assertThat(run(2, "deploy --strict -f " + unserved)).contains("no edge routes early.test");
        assertThat(run(1, "app add --strict " + unserved)).contains("no edge routes early.test");
        assertThat(run(2, "deploy --strict -f " + unchecked)).contains("it has no 'health'");
        assertThat(client().apps().find("/early")).isEmpty();
    }

    @Test
    void aHostMovesOnlyWithItsOptionAndOnlyFromAnAppOfTheCaller() throws IOException {
        String old = "{'id':'/move/old','cmd':'run','labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'%s'}}";
        cluster.ok(ADMIN, "POST", "/v2/apps", old.formatted("a.test,b.test"));
        String next = "{'id':'%s','cmd':'run','hosts':'%s'}";
        cluster.addDeveloper("dana", "/other");
        StringWriter said = new StringWriter();

        assertThat(cluster.cli(
                        "dana",
                        "slipway deploy --move-hosts -f " + file(next.formatted("/other/web", "a.test")),
                        said,
                        said))
                .as(said::toString)
                .isEqualTo(1);
        assertThat(said.toString()).contains("is taken by /move").doesNotContain("/move/old");

        Path first = file(next.formatted("/move/a", "a.test"));
        assertThat(run(0, "deploy --move-hosts --dry-run -f " + first)).contains("would take the hosts from /move/old");
        assertThat(client().apps().get("/move/old").labels()).containsEntry("HAPROXY_0_VHOST", "a.test,b.test");
        run(0, "deploy --move-hosts --force -f " + first);
        assertThat(client().apps().get("/move/old").labels()).containsEntry("HAPROXY_0_VHOST", "b.test");
        run(0, "deploy --move-hosts -f " + file(next.formatted("/move/b", "b.test")));
        assertThat(client().apps().get("/move/old").labels())
                .isEqualTo(Map.of("HAPROXY_GROUP", "external", "HAPROXY_0_ENABLED", "false"));
    }

    @Test
    void aRenamedAppGetsTheNamesOfTheOneThatIsRemoved() throws IOException {
        String group = "{'id':'/renamed','apps':[{'id':'%s','cmd':'run','hosts':'renamed.test','instances':0,"
                + "'portDefinitions':[{'labels':{'VIP_0':'/renamed:80'}}]," + NAME.replace("shop", "renamed") + "}]}";
        run(0, "deploy -f " + file(group.formatted("one")));
        Path second = file(group.formatted("two"));

        assertThat(run(2, "deploy -f " + second)).contains("still belongs to /renamed/one", "used by /renamed/one");
        run(0, "deploy --remove-orphans -f " + second);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "checks | {'id':'/checks/web','cmd':'run $PORT0','instances':0}                  | no 'health'",
                "hosted | {'id':'/hosted/web','cmd':'run','hosts':'hosted.test','health':'/'} | no edge routes"
            })
    void aStrictFolderWithAWarningChangesNothing(String name, String app, String warning) throws IOException {
        Path folder = file(app).getParent();
        Files.writeString(
                folder.resolve("folder.yaml"),
                "{folder: {name: %1$s, path: /%1$s}, secrets: {%1$s/key: {generate: true}}}".formatted(name));

        assertThat(run(2, "apply --strict --dry-run " + folder)).contains(warning);
        assertThat(run(2, "apply --strict " + folder)).contains("nothing was changed", warning);
        assertThat(client().secrets().find(name + "/key")).isEmpty();
        assertThat(run(6, "apply --dry-run " + folder)).contains("2 to create");
    }

    @Test
    void aFolderMayNameWhatItBrings() throws IOException {
        Path web = file("{'id':'/whole/web','cmd':'run','instances':0,'dependencies':['/whole/data'],"
                + "'env':{'KEY':{'fromSecret':'whole/key'}}}");
        Files.writeString(web.resolveSibling("db.yaml"), "{id: /whole/data/db, cmd: run, instances: 0}");
        Files.writeString(
                web.resolveSibling("folder.yaml"),
                "{folder: {name: whole, path: /whole}, secrets: {whole/key: {generate: true}}}");

        assertThat(run(6, "apply --dry-run " + web.getParent())).doesNotContain("warning");
        run(0, "apply --strict " + web.getParent());
        assertThat(client().apps().get("/whole/web").json().get("dependencies"))
                .isEqualTo(Json.texts(List.of("/whole/data")));
    }
}
