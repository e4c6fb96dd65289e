package io.slipway.node.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.App;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** What applying a folder removes, and what it keeps. */
@SlowTest
class PruningTest {
    private static final String TEAMS = "/slipway/v1/teams/";
    private static final String DB = "{id: /TEAM/db, cmd: sleep 3600, cpus: 0.1, mem: 32, volumes: ['rows:data']}";

    @TempDir
    static Path root;

    private static PolicyCluster cluster;
    private static SlipwayClient client;
    private final List<String> said = new ArrayList<>();
    private String team = "";
    private Deployer deployer;

    @BeforeAll
    static void start() throws IOException {
        cluster = PolicyCluster.start(root, true);
        client = new SlipwayClient(cluster.as(PolicyCluster.ADMIN));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void applyAFolder(TestInfo test) throws IOException {
        team = test.getTestMethod()
                .orElseThrow()
                .getName()
                .toLowerCase(Locale.ROOT)
                .substring(0, 12);
        deployer = new Deployer(
                PolicyCluster.unsettled(cluster.as(PolicyCluster.ADMIN)),
                cluster.url(),
                Caller.ofProcess(event -> said.add(event.text())),
                false);
        write("folder", "folder: {name: team, path: /TEAM}");
        write("secret", "secrets: {TEAM/key: {generate: true}}");
        write("web", "{id: /TEAM/web, cmd: exit, instances: 0}");
        write("db", DB);
        apply(false, false);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve(team)).resolve(name + ".yaml"), text.replace("TEAM", team));
    }

    private void delete(String... names) throws IOException {
        for (String name : names) {
            Files.delete(root.resolve(team).resolve(name + ".yaml"));
        }
    }

    /** Returns the text of its plan. */
    private String apply(boolean prune, boolean wipe) {
        return deployer.apply(
                        root.resolve(team), new DeployOptions().prune(prune).wipe(wipe))
                .text()
                .replace(team, "TEAM");
    }

    private List<String> present() {
        return Stream.of(
                        client.apps().list().stream().map(App::id),
                        client.secrets().list(team).stream().map(name -> "/" + team + "/" + name),
                        client.volumes().list("/" + team, false).volumes().stream()
                                .flatMap(one -> one.names().stream()))
                .flatMap(some -> some)
                .filter(id -> id.startsWith("/" + team + "/"))
                .map(id -> id.substring(team.length() + 2))
                .toList();
    }

    @Test
    void dataGoesOnlyWithWipeAndAfterAQuestion() throws IOException {
        delete("db", "secret");
        assertThat(apply(false, false)).contains("app /TEAM/db has left the files");
        assertThat(present()).containsOnly("web", "db", "key", "rows");
        apply(true, false);
        assertThat(present()).containsOnly("web", "key", "rows");

        write("db", DB);
        apply(false, false);
        delete("db");
        DeployOptions declining = new DeployOptions().prune(true).wipe(true).confirmation(question -> {
            throw new IllegalStateException(question);
        });
        assertThatThrownBy(() -> deployer.apply(root.resolve(team), declining))
                .hasMessageContainingAll("/db", "/key", "with their data?");
        assertThat(String.join("\n", said)).contains("This deletes the data of", "last backup: none");
        assertThat(present()).containsOnly("web", "db", "key", "rows");
        apply(true, true);
        assertThat(present()).containsOnly("web");
    }

    @Test
    void whatNoFolderHasCreatedStays() throws IOException {
        client.secrets().create(team + "/spare", "by hand");
        write("spare", "secrets: {TEAM/spare: {generate: true}}");
        apply(false, false);
        delete("spare");

        assertThat(apply(true, true)).contains("no folder has created it");
        assertThat(client.secrets().find(team + "/spare")).contains("by hand");
    }

    @Test
    void whatTheFilesStillUseOrDeclareStays() throws IOException {
        write("db", DB.replace("/db", "/store"));
        assertThatThrownBy(() -> apply(true, true)).hasMessageContaining("/db has left the files, but still writes to");

        delete("db", "secret");
        write("rows", "volumes: {/TEAM/rows: {}}");
        write("web", "{id: /TEAM/web, cmd: exit, instances: 0, env: {KEY: {fromSecret: TEAM/key}}}");
        assertThat(apply(true, true)).contains("the app /TEAM/web still uses it");
        assertThat(present()).containsOnly("web", "key", "rows");
    }

    @Test
    void anEmptyFolderPrunesNothingAndAnotherOneHasToTakeOver() throws IOException {
        delete("db", "secret", "web");
        assertThatThrownBy(() -> apply(true, true)).hasMessageContaining("has no objects");

        write("folder", "folder: {name: other, path: /TEAM}");
        write("web", "{id: /TEAM/web, cmd: exit, instances: 0}");
        assertThatThrownBy(() -> apply(false, false)).hasMessageContaining("belongs to the folder 'team'");
        deployer.apply(root.resolve(team), new DeployOptions().takeOver(true));

        write("folder", "folder: {name: team, path: /TEAM}");
        delete("web");
        write("db", DB);
        apply(true, false);
        assertThat(present()).containsOnly("web", "db", "key", "rows");
    }

    @Test
    void theGroupOfAFileLosesOrphansOnlyOnRequest() throws IOException {
        Path file = root.resolve("group.yaml");
        String group = "{id: /" + team + "/g, apps: [{id: %s, cmd: exit, instances: 0}]}";
        deployer.deploy(Files.writeString(file, group.formatted("worker")), new DeployOptions());
        deployer.deploy(Files.writeString(file, group.formatted("consumer")), new DeployOptions());
        deployer.files(List.of(file.toString()), new DeployOptions().prune(true))
                .preview();
        assertThat(said).anyMatch(line -> line.contains("/g/worker is not in the file"));
        assertThat(present()).contains("g/worker");

        deployer.deploy(file, new DeployOptions().prune(true));
        assertThat(present()).contains("g/consumer", "web").doesNotContain("g/worker");
    }

    /** Another installed cluster has its own account for the installer, and would refuse this one. */
    @Test
    void anExportOfOneTeamReadsNoOther() {
        List.of("one", "other").forEach(name -> cluster.ok(PolicyCluster.ADMIN, "PUT", TEAMS + name, "{}"));
        HttpTransport admin = cluster.as(PolicyCluster.ADMIN);
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpTransport counting = new HttpTransport() {
            @Override
            public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
                paths.add(request.path());
                return admin.send(request);
            }

            @Override
            public StreamHandle stream(HttpRequest request, StreamListener listener) {
                return admin.stream(request, listener);
            }
        };

        assertThat(new Deployer(counting, cluster.url(), Caller.ofProcess(event -> said.add(event.text())), false)
                        .export(root.resolve("one"), "/one", Optional.empty(), List.of())
                        .files())
                .contains("teams.yaml");
        assertThat(paths).filteredOn(path -> path.startsWith(TEAMS)).containsExactly(TEAMS + "one");
    }

    @Test
    void anExportHasNoAccountOfTheInstaller() throws IOException {
        cluster.ok(
                PolicyCluster.ADMIN,
                "PUT",
                "/acs/api/v1/users/slipway-installer",
                "{'password':'a long password for a test'}");

        assertThat(deployer.export(root.resolve("all"), "/", Optional.empty(), List.of())
                        .files())
                .contains("apps/" + team + "/web.yaml");
        assertThat(root.resolve("all/accounts.yaml"))
                .content()
                .contains("admin")
                .doesNotContain("slipway-installer");
    }

    @Test
    void anAppOfARunThatWasKilledIsPruned() throws IOException {
        write("late", "{id: /TEAM/late, cmd: exit, instances: 0}");
        Deployer killed = new Deployer(
                cluster.as(PolicyCluster.ADMIN),
                cluster.url(),
                Caller.ofProcess(event -> {
                    if (event.text().contains("started release")) {
                        throw new IllegalStateException("killed");
                    }
                }),
                false);
        assertThatThrownBy(() -> killed.apply(root.resolve(team), new DeployOptions()))
                .hasMessage("killed");
        Await.until(
                "the end of its release",
                () -> client.releases().list().stream().allMatch(Release::hasEnded));
        delete("late");

        assertThat(apply(true, false)).contains("- app /TEAM/late");
    }

    @Test
    void theIdOfACreationThatWasRolledBackIsNotTheFolders() throws IOException {
        write("huge", "{id: /TEAM/huge, cmd: exit, mem: 9999Gi, release: {timeout: 1s}}");
        assertThatThrownBy(() -> apply(true, false))
                .isInstanceOfSatisfying(
                        DeployException.class,
                        failure -> assertThat(failure.code()).isEqualTo(DeployException.Code.ROLLED_BACK));
        delete("huge");
        cluster.ok(PolicyCluster.ADMIN, "PUT", "/v2/apps/" + team + "/huge", "{'cmd':'exit','instances':0}");

        deployer.apply(root.resolve(team), new DeployOptions().prune(true).force(true));
        assertThat(present()).contains("huge");
    }
}
