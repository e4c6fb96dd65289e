package io.slipway.benchmarks.features;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The content of a cluster. Each team has a user, 25 apps without instances, five jobs and some secrets. In the first
 * 200 teams, the apps have a port and three versions, and one job has run five times. Every other one of these teams
 * has an app with a volume.
 */
enum Fixture {
    SMALL(2),
    LARGE(200),
    TENFOLD(2000);

    private static final int APPS = 25;
    private static final int VERSIONS = 3;
    private static final int JOBS = 5;
    private static final int FULL_TEAMS = 200;
    private static final int TEAMS_PER_REQUEST = 20;
    private static final int LOG_LINES_PER_TEAM = 1000;

    private static final String PORT = """
        "portDefinitions": [{"port": 0, "name": "http"}],
        "healthChecks": [{"protocol": "MESOS_HTTP", "path": "/health", "portIndex": 0}]""";

    /** A cluster has 10,000 service ports. */
    private static final String NO_PORT = "\"portDefinitions\": []";

    private static final String DATABASE = """
            {"id": "/team%d/db", "cmd": "date > data/file; exec sleep 1000000", "cpus": 0.01, "mem": 16,
             "portDefinitions": [], "container": {"type": "MESOS",
             "volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""";
    private static final String POD = """
            {"id": "/team0/pod", "containers": [{"name": "main", "resources": {"cpus": 0.01, "mem": 16},
             "exec": {"command": {"shell": "echo started; exec sleep 1000000"}}}]}""";

    /** The commands read these files. */
    private static final Map<String, String> FILES = Map.of(
            "app.yaml", "id: /team1/new\ncmd: exec sleep 1000000\ncpus: 0.01\nmem: 16Mi\n",
            "next.yaml", "id: /team1/new\ncmd: exec sleep 2000000\ncpus: 0.01\nmem: 16Mi\n",
            "group.yaml", "id: /team1/more\napps: [{id: one, cmd: exec sleep 1000000, instances: 0}]\n",
            "compose.yaml", "services:\n  web: {image: 'nginx:1.27'}\n",
            "store/folder.yaml", "folder: {name: store, path: /team1/store}\n",
            "store/web.yaml", "id: /team1/store/web\ncmd: exec sleep 1000000\ninstances: 0\n");

    private final int teams;

    Fixture(int teams) {
        this.teams = teams;
    }

    static void writeFiles(Path folder) throws IOException {
        Files.createDirectories(folder.resolve("store"));
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
    }

    void fill(Cluster cluster) throws IOException, InterruptedException, GeneralSecurityException {
        // The users have a key, because hashing their passwords would take most of the time.
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        String account = "{\"public_key\": \"-----BEGIN PUBLIC KEY-----\\n"
                + Base64.getEncoder().encodeToString(key) + "\\n-----END PUBLIC KEY-----\"}";
        for (int team = 0; team < teams; team++) {
            cluster.send("PUT", "/acs/api/v1/users/user" + team, account);
            cluster.send("PUT", "/slipway/v1/teams/team" + team, """
                    {"members": [{"name": "user%d", "role": "developer"}], "limits": {"cpus": 8}}""".formatted(team));
            for (int i = 0; i < secrets(team); i++) {
                String secret = "{\"value\": \"" + UUID.randomUUID() + "\"}";
                cluster.send("PUT", "/secrets/v1/secret/default/team" + team + "/s" + i, secret);
            }
            for (int i = 0; i < JOBS; i++) {
                cluster.send("POST", "/v0/scheduled-jobs", job(team, i));
            }
            for (int i = 0; i < JOBS && team < FULL_TEAMS; i++) {
                cluster.send("POST", "/v1/jobs/team" + team + ".job0/runs", "{}");
            }
        }
        for (int version = 1; version <= VERSIONS; version++) {
            int changed = version == 1 ? teams : Math.min(teams, FULL_TEAMS);
            for (int first = 0; first < changed; first += TEAMS_PER_REQUEST) {
                deploy(cluster, apps(first, version));
            }
            deploy(cluster, List.of(web(teams * LOG_LINES_PER_TEAM, version)));
        }
        // The databases are stopped once they have written, so that a run starts few processes.
        for (int first = 0; first < Math.min(teams, FULL_TEAMS); first += TEAMS_PER_REQUEST) {
            List<Integer> owners =
                    batch(first).filter(team -> team % 2 == 0).boxed().toList();
            deploy(cluster, owners.stream().map(DATABASE::formatted).toList());
            for (int team : owners) {
                if (team > 0) {
                    cluster.send("PATCH", "/v2/apps/team" + team + "/db", "{\"instances\": 0}");
                }
            }
        }
        cluster.send("POST", "/v2/pods", POD);
        cluster.awaitEmpty("/v2/deployments");
        cluster.awaitEmpty("/v1/jobs/team" + (Math.min(teams, FULL_TEAMS) - 1) + ".job0/runs");
    }

    /** Waits until the tasks run, and returns the values of the variables in the catalogs. */
    static Map<String, String> variables(Cluster cluster) throws IOException, InterruptedException {
        cluster.await(
                "the tasks run",
                () -> cluster.get("/v2/tasks?status=running").path("tasks").size() >= 3);
        JsonNode app = cluster.get("/v2/apps/team0/web").path("app");
        return Map.of(
                "$NODE", app.at("/tasks/0/slaveId").asText(),
                "$TASK", app.at("/tasks/0/id").asText(),
                "$FRAMEWORK", cluster.get("/v2/info").path("frameworkId").asText(),
                "$MASTER", cluster.get("/system/v1/masters").findPath("id").asText(),
                "$APP_VERSION", app.path("version").asText(),
                "$POD_VERSION",
                        cluster.get("/v2/pods/team0/pod").path("version").asText(),
                "$GROUP_VERSION",
                        cluster.get("/v2/groups/team0").path("version").asText());
    }

    /** A cluster has at most 10,000 secrets. */
    private static int secrets(int team) {
        return team < FULL_TEAMS ? 5 : 4;
    }

    private IntStream batch(int first) {
        return IntStream.range(first, Math.min(teams, first + TEAMS_PER_REQUEST));
    }

    private static String app(int team, int index, int version) {
        return """
            {"id": "/team%1$d/g%2$d/app%3$d", "cmd": "exec ./server --port $PORT0", "instances": 0, "cpus": 0.1,
             "mem": 64, "labels": {"tier": "web"}, "env": {"VERSION": "%4$d", "KEY": {"secret": "key"}},
             "secrets": {"key": {"source": "team%1$d/s%6$d"}}, %5$s}
            """.formatted(
                        team, index % JOBS, index, version, team < FULL_TEAMS ? PORT : NO_PORT, index % secrets(team));
    }

    private static String web(int logLines, int version) {
        return """
            {"id": "/team0/web", "cmd": "seq -f 'request %%g was served in 12 ms' %d; exec sleep 1000000",
             "cpus": 0.1, "mem": 32, "instances": 2, "labels": {"version": "%d"},
             "portDefinitions": [{"port": 0, "name": "http", "labels": {"VIP_0": "/team0/web:80"}}]}
            """.formatted(logLines, version);
    }

    private static String job(int team, int index) {
        return """
            {"id": "team%d.job%d", "run": {"cmd": "echo done", "cpus": 0.01, "mem": 32, "disk": 0},
             "schedules": [{"id": "yearly", "cron": "30 2 1 7 *"}]}""".formatted(team, index);
    }

    private List<String> apps(int first, int version) {
        return batch(first)
                .boxed()
                .flatMap(team -> IntStream.range(0, APPS).mapToObj(i -> app(team, i, version)))
                .toList();
    }

    private static void deploy(Cluster cluster, List<String> apps) throws IOException, InterruptedException {
        cluster.send("PUT", "/v2/apps", apps.stream().collect(Collectors.joining(",", "[", "]")));
        cluster.awaitEmpty("/v2/deployments");
    }
}
