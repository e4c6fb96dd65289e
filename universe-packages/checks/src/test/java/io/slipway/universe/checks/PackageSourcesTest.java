package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.PathId;
import io.slipway.packages.options.Merging;
import io.slipway.packages.options.OptionRules;
import io.slipway.packages.render.Rendering;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackageSourcesTest {
    static List<PackageSource> all() throws IOException {
        return PackageSource.all();
    }

    static List<AppDefinition> accepted(ObjectNode json) {
        AppRequests requests = new AppRequests();
        List<AppDefinition> apps;
        if (Rendering.isGroup(json)) {
            Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
            Group after = GroupSpecs.apply(requests.group(json, null), root, Instant.EPOCH, at -> Optional.empty());
            assertThat(GroupSpecs.missingDependencies(after)).isEmpty();
            apps = after.groups().values().iterator().next().apps().values().stream()
                    .toList();
        } else {
            apps = List.of(AppSpecs.apply(requests.app(json, null, AppRequests.Kind.WHOLE), null, false));
        }
        assertThat(requests.unknown()).isEmpty();
        return apps;
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyMavenUriHasALockFile(PackageSource source) throws IOException {
        JsonNode assets = source.read("resource.json").path("assets");
        assertThat(assets).isNotEmpty();
        JsonNode uris = assets.path("uris");
        for (Map.Entry<String, JsonNode> each : uris.properties()) {
            MavenUri uri = MavenUri.parse(each.getValue().asText());
            String text = Files.readString(source.folder().resolve(each.getKey() + ".lock"));
            LockFile lock = LockFile.parse(text);
            assertThat(lock.toText()).as(each.getKey()).isEqualTo(text);
            assertThat(lock.request().lockedBy(lock)).isEqualTo(uri);
            assertThat(lock.entries()).allMatch(entry -> entry.coordinate().own() == (entry.sha256() == null));
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void schedulerAcceptsTheAppsWithDefaultOptions(PackageSource source) throws IOException {
        List<AppDefinition> apps = accepted(source.render(null));
        assertThat(apps).isNotEmpty().allSatisfy(app -> {
            assertThat(app.labels()).containsEntry("DCOS_PACKAGE_NAME", source.name());
            assertThat(app.healthChecks()).hasSize(1);
            // monitoring runs programs of the node, without Java
            if (app.images().isEmpty() && !source.name().equals("monitoring")) {
                assertThat(app.labels()).containsKey("SLIPWAY_JDK");
                assertThat(app.fetch()).isNotEmpty();
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "kafka,   {'kafka':{'server-properties':'log.retention.ms=-1'}}, KAFKA_HEAP_MB, 256, 1",
        "kafka,   {'node':{'count':3;'heap':512};'service':{'name':'data/log'}}, KAFKA_HEAP_MB, 512, 3",
        "cassandra, {'node':{'count':3};'cassandra':{'rack':'r1'}}, CASSANDRA_RACK, r1, 3",
        "jenkins, {'service':{'name':'ci/a'};'plugins':{'list':'git:5.7.0'}}, JENKINS_PLUGINS, git:5.7.0, 1"
    })
    void optionsReachTheTask(String name, String options, String variable, String value, int instances)
            throws IOException {
        ObjectNode json = PackageSource.named(name).render(options.replace(';', ','));
        AppDefinition app = accepted(json).get(0);
        assertThat(app.instances()).isEqualTo(instances);
        assertThat(json.path("env").path(variable).asText()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jenkins", "hudson", "jenkins-agents", "edge"})
    void usesTheTokenOfAServiceAccount(String name) throws IOException {
        ObjectNode json = PackageSource.named(name).render("{'service':{'account-token':'ci/account'}}");
        accepted(json);
        assertThat(json.at("/env/SLIPWAY_ACCOUNT_TOKEN/secret").asText()).isEqualTo("account");
        assertThat(json.at("/secrets/account/source").asText()).isEqualTo("ci/account");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka, security.login security.tls security.admin-password",
        "cassandra, security.login backup.credentials",
        "timeseries, security.login cassandra.password kafka.client kafka.password kafka.ca",
        "spark-connect, spark.token cassandra.password"
    })
    void takesATokenBesideAnyOfItsOtherSecrets(String name, String others) throws IOException {
        String[] names = others.split(" ");
        for (int chosen = 0; chosen < 1 << names.length; chosen++) {
            ObjectNode options = JsonNodeFactory.instance.objectNode();
            options.putObject("service").put("account-token", "shop/account");
            for (int index : BitSet.valueOf(new long[] {chosen}).stream().toArray()) {
                String[] path = names[index].split("\\.");
                options.withObjectProperty(path[0]).putPOJO(path[1], path[1].equals("login") ? true : "shop/other");
            }
            ObjectNode json = PackageSource.named(name).render(options.toString());

            assertThat(accepted(json))
                    .hasSameSizeAs(json.findValues("SLIPWAY_TOKEN"))
                    .allSatisfy(app -> assertThat(app.secrets()).containsEntry("account", "shop/account"));
        }
    }

    @Test
    void poolServesSeveralControllers() throws IOException {
        ObjectNode json = PackageSource.named("jenkins-agents")
                .render(
                        "{'controller':{'app':'/ci/one'},'controllers':["
                                + "{'name':'two','app':'/ci/two','token':'ci/two/pool-token'},"
                                + "{'name':'far','url':'https://ci.example/','user':'pool','token':'far','connection':'tcp'}]}");
        accepted(json);
        assertThat(new ObjectMapper()
                        .readTree(json.at("/env/JENKINS_CONTROLLERS").asText()))
                .isEqualTo(new ObjectMapper().readTree("""
                        [{"name":"two","app":"/ci/two"},
                         {"name":"far","url":"https://ci.example/","user":"pool","connection":"tcp"},
                         {"name":"jenkins","app":"/ci/one","user":"admin","connection":"websocket"}]
                        """));
        for (String token : List.of("two ci/two/pool-token", "far far", "JENKINS jenkins/pool-token")) {
            String[] parts = token.split(" ");
            String secret =
                    json.at("/env/JENKINS_TOKEN_" + parts[0] + "/secret").asText();
            assertThat(json.path("secrets").path(secret).path("source").asText())
                    .isEqualTo(parts[1]);
        }
    }

    @Test
    void onlyJenkinsUsesItsOwnLogin() throws IOException {
        String label = "/labels/SLIPWAY_SERVICE_LOGIN";
        assertThat(PackageSource.named("jenkins").render(null).at(label).asText())
                .isEqualTo("own");
        assertThat(PackageSource.named("hudson").render(null).at(label).isMissingNode())
                .isTrue();
    }

    /**
     * Plugins and builds inherit the controller's environment. A script in place of Java prints how many secrets it
     * has.
     */
    @ParameterizedTest
    @ValueSource(strings = {"jenkins", "hudson"})
    void controllerDoesNotInheritSecrets(String name, @TempDir Path folder) throws Exception {
        ObjectNode json = PackageSource.named(name)
                .render("{'admin':{'secrets-exist':true},'backup':{'folder':'" + folder + "'}}");
        Path java = Files.writeString(folder.resolve("java"), "#!/bin/sh\necho \"$@\" $(env | grep -c s3cret)\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        String sleeper = "sleep() { exit; }\n"; // skips the backup, which starts later
        ProcessBuilder task =
                new ProcessBuilder("/bin/sh", "-c", sleeper + json.path("cmd").asText());
        task.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        task.environment().put("SLIPWAY_ACCOUNT_TOKEN", "s3cret");
        json.path("env").properties().stream()
                .filter(variable -> variable.getValue().has("secret"))
                .forEach(variable -> task.environment().put(variable.getKey(), "s3cret"));

        String output = new String(task.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output.lines())
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("ControllerPrepare 3"),
                        last -> assertThat(last).isEqualTo("@launch/java.args 0"));
    }

    @ParameterizedTest
    @CsvSource({
        "jenkins-agents, {'controllers':[{'name':'jenkins';'app':'/a';'token':'t'}]}, name",
        "jenkins-agents, {'controllers':[{'name':'a';'token':'t'}]}, controllers",
        "kafka,      {'node':{'count':2}},       count",
        "kafka,      {'node':{'heap':'much'}},   heap",
        "kafka,      {'brokers':3},              brokers",
        "kafka,      {'node':{'jvm-options':'Xss1m'}}, jvm-options",
        "kafka,      {'kafka':{'num-partitions':10001}}, num-partitions",
        "kafka,      {'kafka':{'server-properties':'log.retention.bytes=10GB'}}, whole numbers",
        "kafka-connect, {'plugins':[{'name':'a'}]}, plugins",
        "kafka-connect, {'plugins':[{'name':'a';'maven':'debezium'}]}, group:artifact:version",
        "postgresql, {'backup':{'location':'s3://backups'}}, backup.credentials",
        "postgresql, {'backup':{'mount':true;'location':'s3://abc';'credentials':'k'}}, only with a folder",
        "postgresql, {'postgresql':{'databases':'shop;admin'}}, databases",
        "cassandra,  {'node':{'heap':64}},       heap",
        "kairosdb,   {'cassandra':{'app':''}},   app",
        "timeseries, {'kafka':{'topic':'a b'}},  topic",
        "jenkins,    {'controller':{'sha256':'1'}}, sha256",
        "hudson,     {'service':{'name':'/a'}},  name"
    })
    void rejectsInvalidOptionsByName(String name, String options, String field) throws IOException {
        PackageSource source = PackageSource.named(name);
        assertThatThrownBy(() -> source.render(options.replace(';', ',')))
                .isInstanceOfSatisfying(
                        CosmosException.class,
                        e -> assertThat(e.error().toJson().toString())
                                .contains("JsonSchemaMismatch")
                                .contains(field));
    }

    @ParameterizedTest
    @CsvSource({"pipe, line", "x, y"})
    void groupMayHaveAnyName(String group, String below) throws IOException {
        ObjectNode json = PackageSource.named("timeseries")
                .render("{'service':{'name':'" + group + "'},'kafka':{'app':'/" + below + "'}}");
        assertThat(accepted(json))
                .extracting(app -> app.id().toString())
                .containsExactlyInAnyOrder("/" + group + "/query");
        assertThat(json.at("/apps/0/env/KAFKA_APP").asText()).isEqualTo("/" + below);
    }

    @Test
    void eachPluginOfConnectHasItsOwnFolder() throws IOException {
        ObjectNode json = PackageSource.named("kafka-connect")
                .render("{'plugins':[{'name':'a','maven':'g:a:1'},{'name':'b','zip':'https://example.com/b'}]}");

        accepted(json);
        assertThat(json.findValuesAsText("destPath")).startsWith("plugins/a", "plugins/b/plugin.zip");
    }

    /** {@code dcos service log} finds the app by this label. */
    @ParameterizedTest
    @ValueSource(strings = {"kafka", "cassandra"})
    void dataServicesHaveTheirNameAsInDcos(String name) throws IOException {
        assertThat(accepted(PackageSource.named(name).render(null)).get(0).labels())
                .containsEntry("DCOS_PACKAGE_FRAMEWORK_NAME", name);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka,      {'node':{'heap':2048}},     heap",
        "kafka,      {'kafka':{'server-properties':'a=b\\ncompression.type'}}, server-properties",
        "cassandra,  {'node':{'heap':2048}},     heap",
        "cassandra,  {'backup':{'location':'s3://B'}}, location",
        "kafka,      {'kafka':{'server-properties':'plugin.cache.bytes=1g'}}, whole numbers"
    })
    void warnsOfOptionsThatCanWork(String name, String options, String field) throws IOException {
        PackageSource source = PackageSource.named(name);
        assertThat(source.render(options)).isNotEmpty();
        ObjectNode schema = source.read("config.json");
        ObjectNode defaults = Merging.defaults(schema);
        ObjectNode given = (ObjectNode) Json.parse(options.replace('\'', '"'));
        assertThat(OptionRules.warnings(schema, defaults, defaults, null)).isEmpty();
        assertThat(OptionRules.warnings(schema, defaults, Merging.deep(defaults, given), given))
                .singleElement()
                .asString()
                .contains(field);
    }

    @ParameterizedTest
    @CsvSource({"3, true, 1", "1, true, 0", "3, false, 0"})
    void edgeWarnsOfACountThatHasNoEffect(int count, boolean everyAgent, int warnings) throws IOException {
        ObjectNode schema = PackageSource.named("edge").read("config.json");
        ObjectNode given = Json.object();
        given.putObject("node").put("count", count).put("every-agent", everyAgent);
        ObjectNode defaults = Merging.defaults(schema);
        assertThat(OptionRules.warnings(schema, defaults, Merging.deep(defaults, given), given))
                .hasSize(warnings)
                .allMatch(warning -> warning.contains("'node.count' has no effect"));
    }

    @ParameterizedTest
    @MethodSource("all")
    void newReleasesAskToBeConfined(PackageSource source) throws IOException {
        String released = Files.readString(Checkout.path("universe-packages/released.sha256"));
        if (!released.contains("/" + source.name() + "/" + source.folder().getFileName() + "/package.json")) {
            assertThat(accepted(source.render(null)))
                    .allSatisfy(app -> assertThat(app.labels()).containsKey("SLIPWAY_CONFINED"));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', '', 1", "a, '', 2", "'', c, 2", "a, c, 3"})
    void postgresqlTakesItsKeyBesideOtherSecrets(String account, String credentials, int secrets) throws IOException {
        String options = "{'service':{'account-token':'" + account + "'},'backup':{'key':'k','location':'/b',"
                + "'credentials':'" + credentials + "'}}";
        assertThat(PackageSource.named("postgresql").render(options).path("secrets"))
                .hasSize(secrets);
    }

    @ParameterizedTest
    @CsvSource({"/b, '', false, 1", "/b, '', true, 1", "/b, c, true, 1", "s3://bucket, c, false, 0", "'', '', true, 0"})
    void anImageOfPostgresqlGetsItsBackupFolder(String location, String credentials, boolean mount, int mounts)
            throws IOException {
        String options = "{'node':{'image':'i'},'backup':{'location':'%s','credentials':'%s','mount':%s}}"
                .formatted(location, credentials, mount);
        assertThat(PackageSource.named("postgresql").render(options).findValuesAsText("hostPath"))
                .filteredOn(location::equals)
                .hasSize(mounts);
    }

    @ParameterizedTest
    @CsvSource({"'', '', false, 1", "a, '', false, 2", "'', c, false, 2", "'', '', true, 2", "a, c, true, 4"})
    void cassandraTakesItsKeyBesideOtherSecrets(String account, String credentials, boolean login, int secrets)
            throws IOException {
        String options = "{'service':{'account-token':'" + account + "'},'security':{'login':" + login
                + "},'backup':{'location':'/b','credentials':'" + credentials + "'}}";
        assertThat(PackageSource.named("cassandra").render(options).path("secrets"))
                .hasSize(secrets);
    }
}
