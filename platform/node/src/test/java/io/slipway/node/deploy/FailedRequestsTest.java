package io.slipway.node.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.Event;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails each request of an apply that prunes and wipes, before or after its effect, and applies again. */
@SlowTest
class FailedRequestsTest {
    private static final String DATA = "{id: /TEAM/%s, cmd: sleep 3600, cpus: 0.01, mem: 32, volumes: ['%s:data']}";
    private static final Map<String, String> BEFORE = Map.of(
            "folder",
                    "{folder: {name: f, path: /TEAM}, secrets: {TEAM/kept: {generate: true}, TEAM/old: {generate: true}}}",
            "db", DATA.formatted("db", "rows"),
            "files", DATA.formatted("files", "uploads"),
            "web", "{id: /TEAM/web, cmd: one, instances: 0}",
            "adopted", "{id: /TEAM/adopted, cmd: exit, instances: 0}",
            "report", "{id: TEAM.report, run: {cmd: exit, cpus: 0.1, mem: 32}}");
    private static final Map<String, String> AFTER = Map.of(
            "folder",
                    "{folder: {name: f, path: /TEAM}, secrets: {TEAM/kept: {generate: true}, TEAM/new: {generate: true}}}",
            "files", DATA.formatted("files", "uploads"),
            "web", "{id: /TEAM/web, cmd: two, instances: 0, env: {KEY: {fromSecret: TEAM/new}}}",
            "clean", "{id: TEAM.clean, run: {cmd: exit, cpus: 0.1, mem: 32}}");
    private static final Set<String> WANTED = Set.of(
            "app /TEAM/files",
            "app /TEAM/web",
            "app /TEAM/adopted",
            "app /TEAM/by-hand",
            "job TEAM.clean",
            "secret TEAM/kept",
            "secret TEAM/new",
            "volume /TEAM/uploads");
    private static final String WIPED = "volume /TEAM/rows";

    @TempDir
    Path folder;

    private PolicyCluster cluster;
    private SlipwayClient client;

    /** @param number counts the requests with this method and path */
    private record Failure(String request, int number, boolean afterEffect) {}

    @Test
    void aSecondRunConvergesAndDeletesOnlyWhatAPlanHasNamed() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(6);
        try (PolicyCluster started = PolicyCluster.start(folder, false)) {
            cluster = started;
            client = new SlipwayClient(cluster.as(PolicyCluster.ADMIN));
            List<Failure> failures = new ArrayList<>();
            for (Failure sent : new Run("whole", new Failure("", 0, false)).check()) {
                failures.add(sent);
                if (!sent.request.startsWith("GET")) {
                    failures.add(new Failure(sent.request, sent.number, true));
                }
            }
            assertThat(failures)
                    .extracting(Failure::request)
                    .contains("DELETE /v2/apps/TEAM/db", "DELETE /slipway/v1/volumes", "POST /slipway/v1/releases");
            List<Callable<List<Failure>>> runs = IntStream.range(0, failures.size())
                    .<Callable<List<Failure>>>mapToObj(i -> new Run("t" + i + "x", failures.get(i))::check)
                    .toList();
            for (Future<List<Failure>> run : threads.invokeAll(runs)) {
                run.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** One failure, at a path of its own. */
    private final class Run {
        private final String team;
        private final Failure failure;
        private final List<Failure> sent = new ArrayList<>();
        private final List<Event> events = new ArrayList<>();

        Run(String team, Failure failure) {
            this.team = team;
            this.failure = failure;
        }

        /** Returns the requests of the run that fails. */
        List<Failure> check() throws IOException {
            HttpTransport door = PolicyCluster.unsettled(cluster.as(PolicyCluster.ADMIN));
            for (String app : List.of("adopted", "by-hand")) {
                cluster.ok(PolicyCluster.ADMIN, "PUT", "/v2/apps/" + team + "/" + app, "{'cmd':'exit','instances':0}");
            }
            deployer(door).apply(write("before", BEFORE), new DeployOptions());
            Set<String> before = objects();
            Optional<String> secret = client.secrets().find(team + "/kept");
            Path after = write("after", AFTER);
            DeployOptions wiping = new DeployOptions().prune(true).wipe(true);
            events.clear();
            try {
                deployer(new LoopbackTransport(request -> failing(door, request)))
                        .apply(after, wiping);
            } catch (DeployException | ClientException e) {
                assertThat(e).as("%s", failure).hasMessageContaining("it was made to fail");
                assertThat(objects())
                        .as("after %s", failure)
                        .containsAll(WANTED.stream().filter(before::contains).toList());
            }
            deployer(door).apply(after, wiping);

            assertThat(deployer(door).plan(after, wiping).entries())
                    .as("the third plan after %s", failure)
                    .isEmpty();
            assertThat(objects()).as("%s", failure).containsExactlyInAnyOrderElementsOf(WANTED);
            assertThat(client.secrets().find(team + "/kept")).isEqualTo(secret);
            assertThat(client.apps()
                            .find("/" + team + "/web")
                            .orElseThrow()
                            .json()
                            .get("cmd")
                            .text())
                    .contains("two");
            assertThat(before)
                    .contains(WIPED)
                    .filteredOn(one -> !WANTED.contains(one))
                    .allSatisfy(gone -> assertThat(said(gone.equals(WIPED) ? "  /TEAM/rows" : "- " + gone))
                            .as("%s named before %s", gone, failure)
                            .isTrue());
            return sent;
        }

        private boolean said(String text) {
            return events.stream()
                    .anyMatch(event -> event.text().replace(team, "TEAM").contains(text));
        }

        /** Of the many polls of a path, the first three stand for all. */
        private CompletableFuture<? extends HttpResponse> failing(HttpTransport door, HttpRequest request) {
            String name = request.method() + " "
                    + request.path().replace(team, "TEAM").replaceAll("[0-9a-f-]{36}", "ID");
            int number =
                    (int) sent.stream().filter(one -> one.request.equals(name)).count() + 1;
            if (number > 3 && name.matches("GET /(v2/(deployments|queue|apps/.*)|slipway/v1/releases/.*)")) {
                return door.send(request);
            }
            sent.add(new Failure(name, number, false));
            HttpResponse refusal = HttpResponse.json(500, "{\"message\":\"it was made to fail\"}");
            if (!failure.request.equals(name) || failure.number != number) {
                return door.send(request);
            }
            return failure.afterEffect
                    ? door.send(request).thenApply(any -> refusal)
                    : CompletableFuture.completedFuture(refusal);
        }

        private Deployer deployer(HttpTransport door) {
            Caller hurried = Caller.of(
                    Map.of(), Clock.system(), time -> Pause.unlessInterrupted(time.dividedBy(5)), events::add);
            return new Deployer(door, cluster.url(), hurried, false);
        }

        private Path write(String name, Map<String, String> files) throws IOException {
            Path target = Files.createDirectories(folder.resolve(team + name));
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(
                        target.resolve(file.getKey() + ".yaml"), file.getValue().replace("TEAM", team));
            }
            return target;
        }

        private Set<String> objects() {
            return Stream.of(
                            client.groups().find("/" + team).orElseThrow().get("apps").items().stream()
                                    .map(app -> "app " + new App(app).id()),
                            client.jobs().list().stream().map(job -> "job " + job.id()),
                            client.secrets().list(team).stream().map(name -> "secret " + team + "/" + name),
                            client.volumes().list("/" + team, false).volumes().stream()
                                    .flatMap(one -> one.names().stream())
                                    .map(name -> "volume " + name))
                    .flatMap(some -> some)
                    .filter(one -> one.contains(team))
                    .map(one -> one.replace(team, "TEAM"))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
