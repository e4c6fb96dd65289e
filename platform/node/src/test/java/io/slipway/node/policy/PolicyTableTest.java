package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.policy.Power;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every way to start a command against every power. Each is refused with its field, and runs as the team's user after
 * the command in the refusal.
 */
@SlowTest
class PolicyTableTest {
    private static final String DEV = "ann";
    private static final String IMAGE = "'image':{'kind':'DOCKER','id':'nginx'}";
    private static final List<Row> ROWS = List.of(
            new Row("root", "user", "'user':'root'")
                    .pod("user", "'user':'root'", "")
                    .job("run.user", "'user':'root'"),
            new Row("user=daemon", "user", "'user':'daemon'")
                    .pod("containers[0].user", "", "'user':'daemon'")
                    .job("run.user", "'user':'daemon'"),
            docker("privileged", "privileged", "'privileged':true")
                    .job("run.ucr.privileged", "'ucr':{'image':{'id':'nginx'},'privileged':true}"),
            parameter("capability=SYS_ADMIN", "cap-add", "cap_sys_admin"),
            parameter("host-namespace=pid", "pid", "host"),
            parameter("device=/dev/fuse", "device", "/dev/fuse:/dev/f"),
            parameter("parameter=cgroup-parent", "cgroup-parent", "other"),
            parameter("network=backend", "net", "backend"),
            mount("host-path=/srv/data", "/srv/data/", "RW"),
            mount("host-path-ro=/", "/srv/../other", "RO"),
            container(
                            "volume=ledger",
                            "volumes[0].external",
                            "'volumes':[{'containerPath':'/x','mode':'RW','external':{'name':'ledger','provider':'dvdi','options':{'dvdi/driver':'local'}}}]")
                    .job(
                            "run.docker.parameters[0]",
                            "'docker':{'image':'nginx','parameters':[{'key':'v','value':'ledger:/x'}]}"),
            container("seccomp=unconfined", "linuxInfo.seccomp", "'linuxInfo':{'seccomp':{'unconfined':true}}")
                    .pod("containers[0].linuxInfo.seccomp", "", IMAGE + ",'linuxInfo':{'seccomp':{'unconfined':true}}"),
            new Row("unlimited=mem", "resourceLimits.mem", "'resourceLimits':{'mem':'unlimited'}")
                    .pod("containers[0].resourceLimits.mem", "", "'resourceLimits':{'mem':99999}"),
            new Row("priority=900", "priority", "'priority':900")
                    .pod("scheduling.priority", "'scheduling':{'priority':900}", "")
                    .job("run.priority", "'priority':900"),
            new Row("build-images", "buildImages", "'buildImages':true")
                    .pod("containers[0].buildImages", "", "'buildImages':true")
                    .job("run.buildImages", "'buildImages':true"),
            new Row("no-priority", "priority", "")
                    .pod("scheduling.priority", "", "")
                    .job("run.priority", ""),
            new Row("process", "container.docker.image", "")
                    .pod("containers[0].image", "", "")
                    .job("run.docker.image", ""),
            docker("registry=docker.io/library/nginx", "image", "'forcePullImage':true")
                    .pod("containers[0].image", "", IMAGE));

    private static PolicyCluster cluster;

    /** JSON that asks for a power, and the field that a refusal names. */
    private record Form(String field, String json) {}

    /** Pods and jobs have no fields for some powers. */
    private record Row(String power, Form app, Optional<Form> pod, Optional<Form> job) {
        Row(String power, String field, String json) {
            this(
                    power,
                    new Form(field, "'cmd':'work','cpus':0.1,'mem':32,'portDefinitions':[]" + more(json)),
                    Optional.empty(),
                    Optional.empty());
        }

        Row pod(String field, String outer, String inner) {
            String json =
                    "'containers':[{'name':'c','exec':{'command':{'shell':'work'}},'resources':{'cpus':0.1,'mem':32}"
                            + more(inner) + "}]" + more(outer);
            return new Row(power, app, Optional.of(new Form(field, json)), job);
        }

        Row job(String field, String json) {
            return new Row(
                    power,
                    app,
                    pod,
                    Optional.of(
                            new Form(field, "'run':{'cmd':'work','cpus':0.1,'mem':32,'disk':0" + more(json) + "}")));
        }

        private static String more(String json) {
            return json.isEmpty() ? "" : "," + json;
        }

        String name() {
            return power.split("=")[0];
        }

        String path(String way) {
            return "/shop/" + name() + "/" + way;
        }

        String appAt(String path) {
            return "{'id':'" + path + "'," + app.json() + "}";
        }

        @Override
        public String toString() {
            return power;
        }
    }

    private static Row docker(String power, String field, String json) {
        String docker = "'docker':{'image':'nginx'," + json + "}";
        return new Row(power, "container.docker." + field, "'container':{" + docker + "}")
                .job("run.docker." + field, docker);
    }

    private static Row parameter(String power, String key, String value) {
        return docker(power, "parameters[0]", "'parameters':[{'key':'" + key + "','value':'" + value + "'}]");
    }

    private static Row container(String power, String field, String json) {
        return new Row(
                power, "container." + field, "'container':{'type':'MESOS','docker':{'image':'nginx'}," + json + "}");
    }

    private static Row mount(String power, String path, String mode) {
        String volumes = "'volumes':[{'containerPath':'/x','hostPath':'" + path + "','mode':'" + mode + "'}]";
        return container(power, "volumes[0].hostPath", volumes)
                .job("run.volumes[0].hostPath", "'docker':{'image':'nginx'}," + volumes)
                .pod(
                        "volumes[0].host",
                        "'volumes':[{'name':'v','host':'" + path + "'}]",
                        IMAGE + ",'volumeMounts':[{'name':'v','mountPath':'/x','readOnly':" + mode.equals("RO") + "}]");
    }

    static List<Row> rows() {
        return ROWS;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        for (Row row : ROWS) {
            Path release = Files.createDirectories(folder.resolve("universe/packages/W/wants-" + row.name() + "/0"));
            Files.writeString(release.resolve("package.json"), """
                    {"packagingVersion":"4.0","name":"wants-%s","version":"1","maintainer":"t","description":"t","tags":[]}""".formatted(row.name()));
            Files.writeString(
                    release.resolve("marathon.json.mustache"),
                    row.appAt(row.path("package")).replace('\'', '"'));
        }
        cluster = PolicyCluster.start(folder, true);
        cluster.addDeveloper(DEV, "/shop");
        cluster.admin("slipway team create shop");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void everyPowerHasARow() {
        assertThat(ROWS)
                .extracting(Row::name)
                .hasSameElementsAs(Stream.of(Power.values())
                        .filter(power ->
                                power != Power.UNCONFINED && power != Power.CLUSTER_ORIGIN && power != Power.PROTECTED)
                        .filter(power -> !power.word().startsWith("preview-")) // see PreviewRulesTest
                        .map(Power::word)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void isRefusedUntilAnAdminAllowsIt(Row row) {
        if (Set.of("network", "no-priority", "process", "registry").contains(row.name())) {
            cluster.admin("slipway policy deny /shop/" + row.name() + " " + row.name());
        }
        String field = row.app().field();
        check(row, "app", field, path -> post("/v2/apps", row.appAt(path)));
        check(
                row,
                "group/app",
                field,
                path -> post("/v2/groups", "{'id':'" + row.path("group") + "','apps':[" + row.appAt(path) + "]}"));
        check(
                row,
                "release",
                field,
                path -> post(
                        "/slipway/v1/releases",
                        "{'strategy':'canary','checks':[{'type':'command','command':'id'}],'apps':[" + row.appAt(path)
                                + "]}"));
        check(row, "package", field, path -> {
            PolicyCluster.Output output = cluster.cli(DEV, "slipway package install wants-" + row.name());
            return output.exitCode() == 0 ? "" : output.text();
        });
        row.pod()
                .ifPresent(pod -> check(
                        row, "pod", pod.field(), path -> post("/v2/pods", "{'id':'" + path + "'," + pod.json() + "}")));
        row.job()
                .ifPresent(job -> check(
                        row,
                        "job",
                        job.field(),
                        path -> runJob(path.substring(1).replace('/', '.'), job)));
        TaskInfo task = cluster.agent.await(row.path("app"), 1);
        framework(row, "task", task, same -> same);
        framework(row, "task-group", task, ForeignFramework::inGroup);
        framework(row, "executor", task, ForeignFramework::delegated);
        laterLife(row, task);
    }

    private static void laterLife(Row row, TaskInfo task) {
        String app = "/v2/apps" + row.path("app");
        String reset = "slipway policy reset " + row.path("app");
        cluster.admin(reset + " --force");
        assertThat(post(app + "/restart?force=true", "")).contains(row.power());
        assertThat(cluster.refusal(
                        DEV,
                        "PATCH",
                        app + "?force=true",
                        "{'healthChecks':[{'protocol':'COMMAND','command':{'value':'id'}}]}"))
                .contains(row.power());
        check(row, "app", "", path -> cluster.exec(DEV, task));

        String version = task.command().environment().get("MARATHON_APP_VERSION");
        cluster.ok(
                DEV,
                "PUT",
                app + "?force=true&partialUpdate=false",
                "{'instances':0,'priority':1,'labels':{'SLIPWAY_SCRATCH':'/x'},"
                        + (row.name().equals("process")
                                ? "'container':{'docker':{'image':'nginx'}}}"
                                : "'cmd':'other'}"));
        cluster.admin(reset);
        check(
                row,
                "app",
                row.app().field(),
                path -> cluster.refusal(DEV, "PUT", app + "?force=true", "{'version':'" + version + "'}"));
    }

    private static String post(String path, String body) {
        return cluster.refusal(DEV, "POST", path, body);
    }

    private static String runJob(String id, Form job) {
        String refusal = post("/v1/jobs", "{'id':'" + id + "'," + job.json() + "}");
        return refusal.isEmpty() ? post("/v1/jobs/" + id + "/runs", "") : refusal;
    }

    private static void framework(Row row, String way, TaskInfo model, UnaryOperator<TaskInfo> change) {
        try (ForeignFramework framework = new ForeignFramework(
                cluster, DEV, ForeignFramework.info("batch", "shop", Map.of("SLIPWAY_PATH", row.path(way))))) {
            check(
                    row,
                    way,
                    "",
                    path -> framework.launch(
                            path.substring(1).replace('/', '_') + "@1", Confinement.strip(model), change));
        }
    }

    /** @param start returns why it is refused; empty if it is not */
    private static void check(Row row, String way, String field, UnaryOperator<String> start) {
        String path = row.path(way);
        String command = "slipway policy allow " + path + " " + row.power();
        int before = cluster.agent.at(path).size();
        assertThat(start.apply(path).strip())
                .as(way)
                .contains("refuses " + field)
                .endsWith(command);
        assertThat(cluster.agent.at(path)).as(way).hasSize(before);

        cluster.admin(command);

        assertThat(start.apply(path)).as(way).isEmpty();
        assertThat(cluster.agent.user(path, 1)).as(way).isEqualTo("team-shop");
    }
}
