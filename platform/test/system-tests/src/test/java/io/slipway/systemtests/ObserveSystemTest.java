package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.version.Build;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metrics, health, events and the diagnostics archive of a running cluster. */
@SystemTest
@LongTest(guards = {"problems", "overview", "history"})
class ObserveSystemTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String SECRET = "planted-9f2c-password";
    private static final String APP = "{\"id\":\"/watched\",\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":16,"
            + "\"instances\":1,\"env\":{\"DB_PASSWORD\":\"" + SECRET + "\",\"MODE\":\"fast\"}}";

    @TempDir
    Path folder;

    @Test
    void servesMetricsHealthEventsAndDiagnostics() throws IOException {
        try (Slipway slipway = Slipway.withTeam(folder.resolve("home"))) {
            HttpResponse<String> created = slipway.send("POST", "/v2/apps", APP, "X-Request-Id", "observed-1");
            assertThat(created.headers().firstValue("X-Request-Id")).contains("observed-1");
            slipway.awaitRunning("watched", 1, SOON);

            metricsAreDocumented(slipway);
            allIsWell(slipway);
            slipway.send("DELETE", "/v2/apps/watched/tasks?scale=true", "");
            decisionsAreKept(slipway);
            theArchiveHoldsNoSecret(slipway);
        }
    }

    @Test
    void statusHealthAndMetricsShowOneListOfProblems() {
        try (Slipway slipway = Slipway.withTeam(folder.resolve("home"))) {
            String web =
                    "{'id':'/web','cmd':'sleep 3600','cpus':0.01,'mem':16,'portDefinitions':[{'labels':{'VIP_0':'web'}}]}";
            post(slipway, "/v2/apps", web);
            post(
                    slipway,
                    "/v2/pods",
                    "{'id':'/crashing','containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},"
                            + "'exec':{'command':{'shell':'exit 3'}}}]}");
            post(slipway, "/v1/jobs", "{'id':'report','run':{'cmd':'exit 1','cpus':0.1,'mem':32,'disk':0}}");
            post(slipway, "/v1/jobs/report/runs", "");
            Slipway.await(
                    "the deployment",
                    SOON,
                    () -> slipway.get("/v2/deployments").body().contains("/web") ? null : true);
            post(
                    slipway,
                    "/slipway/v1/releases",
                    "{'strategy':'canary','steps':[{'weight':10,'approval':true}],'minRunningSeconds':0,'apps':["
                            + web.replace("3600", "3601") + "]}");

            assertThat(slipway.awaitProblem("app-failing:/crashing").toString()).contains("slipway pod ");
            assertThat(slipway.awaitProblem("vip-refused:/web").path("path").asText())
                    .isEqualTo("/web");
            String log = slipway.awaitProblem("job-failed:report").path("next").asText();
            String promote =
                    slipway.awaitProblem("release-waiting:/web").path("next").asText();
            Slipway.Outcome health = slipway.cli("health");
            assertThat(health.exitCode()).isEqualTo(1);
            assertThat(health.out()).contains("/crashing: app-failing", "/web: vip-refused", log, promote);
            assertThat(slipway.cli("status").out()).contains("1, 0 runs active, 1 failed", log, promote);
            assertThat(slipway.get("/metrics/prometheus").body())
                    .contains(
                            "app_instances_wanted{app=\"/crashing\"} 1.0",
                            "job_failing{job_id=\"report\"} 1.0",
                            "node_disk_free_bytes{");

            assertThat(slipway.cli(promote.replace("slipway ", "").split(" ")).exitCode())
                    .isZero();
            slipway.send("DELETE", "/v2/pods/crashing?force=true", "");
            Slipway.await(
                    "the end of both problems and their series",
                    SOON,
                    () -> slipway.get("/metrics/prometheus").body().matches("(?s).*(/crashing|kind=.release-waiting).*")
                            ? null
                            : true);
        }
    }

    private static void post(Slipway slipway, String path, String json) {
        HttpResponse<String> response = slipway.send("POST", path, json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    @Test
    void anAppOnEveryNodeIsForecastMeasuredAndDrained() throws IOException {
        try (Slipway slipway =
                Slipway.withTeam(folder.resolve("home"), "--agents", "2", "--resources", "cpus:2;mem:1024")) {
            String file = Files.writeString(folder.resolve("logs.json"), """
                    {"id":"/ops/logs","cmd":"sleep 3600","cpus":1,"mem":256,"everyNode":true,
                     "acceptedResourceRoles":["*","slave_public"]}""").toString();
            assertThat(slipway.cli("deploy", "-f", file, "--dry-run").out()).contains("/ops/logs fits: 2 instances");
            slipway.send("POST", "/v2/apps", Files.readString(Path.of(file)));
            List<String> agents = slipway.awaitRunning("ops/logs", 2, SOON).stream()
                    .map(task -> task.path("slaveId").asText())
                    .toList();
            assertThat(agents).doesNotHaveDuplicates();

            Slipway.await(
                    "an agent to report its usage",
                    Duration.ofMinutes(2),
                    () -> slipway.json("/slipway/v1/capacity?observed=0")
                            .path("oversized")
                            .get(0));
            assertThat(slipway.cli("capacity", "--observed", "0").out())
                    .contains("2 (50 %) booked of 4", "256 MiB -> ", "everything still fits");

            Slipway.Outcome drain = slipway.cli("node", "drain", agents.get(0));
            assertThat(drain.exitCode()).as(drain.err()).isZero();
            Slipway.await(
                    "the end of the drain",
                    SOON,
                    () -> slipway.get("/mesos/slaves").body().contains("DRAINED") ? true : null);
            assertThat(slipway.running("ops/logs"))
                    .extracting(task -> task.path("slaveId").asText())
                    .containsExactly(agents.get(1));
        }
    }

    private static void metricsAreDocumented(Slipway slipway) throws IOException {
        String scrape = Slipway.await("the master to count its agents, which it does each second", SOON, () -> {
            String now = slipway.get("/metrics", "Accept", "text/plain").body();
            return now.contains("master_agents{state=\"connected\"} 1.0") ? now : null;
        });
        String page = Files.readString(Checkout.path("docs/reference/metrics.md"));
        Set<String> unknown = new TreeSet<>();
        Matcher families = Pattern.compile("(?m)^# TYPE (\\S+?)(_max)? \\w+$").matcher(scrape);
        while (families.find()) {
            if (!page.contains("| `" + families.group(1) + "` |")
                    && !page.contains("| `" + families.group(1) + "_max` |")) {
                unknown.add(families.group(1));
            }
        }
        assertThat(unknown).as("served, and not in docs/reference/metrics.md").isEmpty();
        assertThat(scrape.lines().filter(line -> line.startsWith("# TYPE ")))
                .as("families, each with its help")
                .allMatch(line -> Pattern.compile("(?m)^# HELP " + line.split(" ")[2] + " \\S")
                        .matcher(scrape)
                        .find());
        assertThat(scrape)
                .contains("log_leader{component=\"master\"} 1.0")
                .contains("master_agents{state=\"connected\"} 1.0")
                .contains("scheduler_instances{condition=\"Running\"} 1.0")
                .contains("agent_registered{agent=")
                .contains("http_requests_total{method=\"POST\",route=\"/v2/apps\",status=\"201\"} 1.0");
        assertThat(slipway.json("/mesos/metrics/snapshot")
                        .path("master/tasks_running")
                        .asInt())
                .isEqualTo(1);
        String agent =
                slipway.json("/mesos/slaves").path("slaves").path(0).path("id").asText();
        assertThat(slipway.json("/agent/" + agent + "/metrics/snapshot")
                        .path("slave/tasks_running")
                        .asInt())
                .isEqualTo(1);
    }

    private static void allIsWell(Slipway slipway) {
        JsonNode report = slipway.json("/system/health/v1/report");
        assertThat(report.path("Units").fieldNames())
                .toIterable()
                .contains("slipway-master", "slipway-scheduler", "slipway-packages", "slipway-log", "slipway-agent");
        for (String id : List.of("slipway-plans", "slipway-autoscaler", "slipway-dns", "slipway-vips")) {
            assertThat(slipway.json("/system/health/v1/units/" + id)
                            .path("health")
                            .asInt(1))
                    .as(id)
                    .isZero();
        }
        JsonNode about = slipway.json("/system/v1/about");
        String build = new Build(Build.VERSION, about.path("commit").asText()).text();
        assertThat(slipway.cli("node", "list").out()).contains(build);
        assertThat(slipway.cli("master", "list").out()).contains(build);
        JsonNode unit = slipway.json("/system/health/v1/units/slipway-log");
        assertThat(unit.path("health").asInt()).as(report.toPrettyString()).isZero();
        assertThat(slipway.json("/system/health/v1").path("node_role").asText()).isEqualTo("master");
        assertThat(slipway.cli("health", "--units").out()).contains("slipway-agent-checkpoints");
    }

    private static void decisionsAreKept(Slipway slipway) {
        Slipway.await("the kill to be reported", SOON, () -> {
            String events = slipway.cli("events", "--kind", "task-kill").out();
            return events.contains("reason=") ? events : null;
        });
        assertThat(slipway.cli("events").out())
                .contains("leader-elected")
                .contains("agent-registered")
                .contains("deployment-finished");
    }

    private void theArchiveHoldsNoSecret(Slipway slipway) throws IOException {
        Path archive = folder.resolve("diagnose.zip");
        Slipway.Outcome run = slipway.cli(
                "diagnose",
                "--output",
                archive.toString(),
                "--home",
                slipway.home().toString());
        assertThat(run.exitCode()).as(run.err()).isZero();

        Map<String, String> entries = new TreeMap<>();
        try (InputStream in = Files.newInputStream(archive);
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        String name = "homes/" + slipway.home().getFileName() + "/";
        assertThat(entries)
                .containsKeys(
                        "cluster/apps.json",
                        "cluster/health.json",
                        "cluster/metrics.txt",
                        "cluster/process.txt",
                        "cluster/events.json",
                        name + "logs/slipway.log",
                        name + "logs/events.jsonl",
                        name + "threads.txt");
        assertThat(entries.get("cluster/apps.json")).contains("/watched", "fast");
        assertThat(entries.get(name + "threads.txt")).contains("\"scheduler\"");
        entries.forEach((entry, text) -> assertThat(text).as(entry).doesNotContain(SECRET));
    }
}
