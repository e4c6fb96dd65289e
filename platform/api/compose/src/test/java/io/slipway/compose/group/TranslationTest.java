package io.slipway.compose.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.runtime.text.SourceText;
import io.slipway.testing.Responses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {
    private static final Target LAPTOP = new Cluster(true, false);
    private static final Target INSTALLED = new Cluster(false, false);
    private static final Target TEAM = new Cluster(false, true);

    @TempDir
    Path folder;

    private final Notes notes = new Notes();

    private Translation translate(Target target, String services) {
        SourceText text = new SourceText(
                "c.yaml",
                "services:\n" + services.indent(2) + "volumes: {data: , other: }\nsecrets: {pw: {environment: PW}}"
                        + "\nnetworks: {back: }");
        return Translation.of(
                Project.read(
                        new Project.Sources(List.of(text), folder, List.of(), Map.of("PW", "sesame"), List.of()),
                        notes),
                target,
                notes);
    }

    private List<Json> apps(Target target, String services) {
        return translate(target, services).group().get("apps").items();
    }

    /** The app of a service with an image and these fields. */
    private String app(Target target, String fields) {
        return plain(apps(target, "a: {image: i, " + fields + "}").get(0));
    }

    private static String plain(Json json) {
        return json.toString().replace("\"", "");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aServiceThatOthersWaitToEndIsAJobOfTheRelease() {
        Json group = translate(LAPTOP, """
                api: {build: ., image: mine, depends_on: {migrate: {condition: service_completed_successfully}}}
                migrate: {image: "mine:latest", depends_on: [My_DB], restart: "no"}
                My_DB: {image: postgres, container_name: pg, volumes: ['data:/var/lib/postgresql/data']}
                """).group();

        assertThat(plain(group.get("releaseJobs")))
                .contains("image:shop/api:built", "dependencies:[/shop/my-db],before:[/shop/api]");
        assertThat(plain(group.get("apps")))
                .contains("SLIPWAY_SHORT_NAMES:my_db,pg")
                .doesNotContain("migrate");
        assertThat(notes.lines()).isEmpty();
    }

    @Test
    void findsThePortsThatServicesCallEachOtherAt() throws IOException {
        write("api/Dockerfile", "FROM redis:7\nEXPOSE 7001");
        write("nginx.conf", "proxy_pass http://api; server api:7002; server other-api:7999;");
        Json api = apps(INSTALLED, """
                api: {build: api, expose: [7000]}
                web:
                  image: i
                  volumes: ["./nginx.conf:/n.conf:ro"]
                  environment: {A_HOST: api, A_PORT: 7003, URL: "db://api:1234@api:7004/x"}
                """).get(0);

        assertThat(api.at("container", "portMappings").items())
                .map(port -> (int) port.get("containerPort").number(0))
                .containsExactlyInAnyOrder(80, 6379, 7000, 7001, 7002, 7003, 7004);
        assertThat(notes.lines()).singleElement().asString().startsWith("c.yaml:3: no port of 'web' is known");
    }

    @Test
    void publishesAtLocalhostOrAtEdge() {
        String ports = "ports: ['8080:80', '80:81', '127.0.0.1:5432:5432']";

        assertThat(app(LAPTOP, ports)).contains("VIP_0:127.0.0.1:8080", "key:publish,value:127.0.0.1:80:81/tcp");
        assertThat(app(LAPTOP, "scale: 2, ports: ['81:80']")).contains("VIP_0:127.0.0.1:8081");
        assertThat(app(INSTALLED, ports))
                .contains("HAPROXY_0_PORT:8080", "HAPROXY_0_MODE:http", "HAPROXY_1_VHOST:shop.example")
                .doesNotContain("HAPROXY_2", "HAPROXY_GROUP");
    }

    @Test
    void mountsFoldersOnALaptopAndCopiesThemToACluster() throws IOException {
        write("src/main.js", "code");
        write("src/.env", "private");
        write("src/node_modules/big.js", "covered");
        String volumes = "volumes: ['./src:/app', /app/node_modules, './new:/data']";

        assertThat(app(LAPTOP, volumes))
                .contains(
                        "hostPath:" + folder.resolve("src"),
                        "key:volume,value:/app/node_modules",
                        "minimumHealthCapacity:0");
        assertThatThrownBy(() -> app(TEAM, volumes))
                .hasMessageContainingAll("c.yaml:2", "nothing written", "/app: copy");
        String copied = volumes + ", x-slipway: {mounts: {/app: copy}}";
        assertThat(app(TEAM, copied))
                .contains(
                        "files:[{path:/app/main.js,content:code}]",
                        "volumes:[{containerPath:/data,mode:RW,persistent:{size:256}}]");
        write("src/large", "x".repeat(2 << 20));
        assertThatThrownBy(() -> app(TEAM, volumes)).hasMessageContainingAll("c.yaml:2", "cannot be copied");
        assertThatThrownBy(() -> app(TEAM, "build: src, " + volumes)).hasMessageContaining("With 'copy'");
        assertThat(app(TEAM, "build: src, " + copied)).doesNotContain("files");
    }

    @Test
    void servicesThatShareAVolumeOfTheEngineUseItsNameOnceItHasOne() {
        String services = "a: {image: i, volumes: ['data:/a']}\nb: {image: i, volumes: ['data:/b:ro']}";
        // As release 0.2 has stored them.
        String stored = """
    {"id":"/shop/$","labels":{"SLIPWAY_COMPOSE_SERVICE":"$","SLIPWAY_PORT_VARIABLES":"false",
    "SLIPWAY_SHORT_NAMES":"$"},"container":{"type":"DOCKER","docker":{"image":"i"},"volumes":[
    {"containerPath":"/$","mode":"%s","external":{"provider":"dvdi","name":"shop_data","shared":true,
    "options":{"dvdi/driver":"local"}}}],"portMappings":[]},"taskKillGracePeriodSeconds":10,"cpus":0.1,
    "resourceLimits":{"cpus":"unlimited","mem":"unlimited"},"mem":256,"instances":1,%s
    "constraints":[["hostname","IS","node-1"]],"networks":[{"mode":"container/bridge"}]}""";
        String stopsFirst = "\"upgradeStrategy\":{\"minimumHealthCapacity\":0,\"maximumOverCapacity\":0},";
        List<Json> before = List.of(
                Json.parse(stored.replace("$", "a").formatted("RW", stopsFirst)),
                Json.parse(stored.replace("$", "b").formatted("RO", "")));

        Translation unnamed = translate(new Cluster(false, false, before), services);
        assertThat(unnamed.group().get("apps").items())
                .as("until it has the name")
                .isEqualTo(before);
        assertThat(unnamed.wanted()).hasSize(2).allMatch(one -> one.engines().contains("shop_data"));
        assertThat(apps(new Cluster(false, false, before, GroupVolumes.NONE.with(Set.of("/shop/data"))), services))
                .hasSize(2)
                .allSatisfy(app ->
                        assertThat(plain(app)).contains("named:{name:data").doesNotContain("node-1"));
    }

    @Test
    void aWriterStopsBeforeItsNextVersionUnlessTheFileShowsThatItNeedNot() {
        String api = "a: {image: i, volumes: ['data:/a']}\nb: {image: i, volumes: ['data:/b']";
        assertThat(plain(apps(TEAM, api + "}").get(0))).contains("minimumHealthCapacity:0");
        assertThat(plain(apps(TEAM, api + ", scale: 2}").get(0)))
                .contains("shared:true")
                .doesNotContain("upgradeStrategy");
        assertThat(app(TEAM, "volumes: ['data:/a'], deploy: {update_config: {order: start-first}}"))
                .contains("shared:true")
                .doesNotContain("upgradeStrategy");
    }

    @Test
    void aNewServiceKeepsTheVolumeOfItsImage() {
        assertThat(plain(apps(TEAM, "db: {image: mysql}").get(0)))
                .contains("containerPath:/var/lib/mysql,mode:RW,persistent", "key:hostname,value:db");
        assertThat(plain(apps(after("db: {image: mysql}"), "db: {image: unknown}")
                        .get(0)))
                .contains("persistent");
        assertThat(plain(apps(after("db: {image: unknown}"), "db: {image: mysql}")
                        .get(0)))
                .doesNotContain("persistent");
        assertThat(plain(apps(TEAM, "db: {image: elasticsearch, scale: 2}").get(0)))
                .as("its image has no VOLUME")
                .contains("persistent");
        assertThat(plain(apps(TEAM, "db: {image: mysql, x-slipway: {scratch: [/var/lib/mysql]}}")
                        .get(0)))
                .contains("SLIPWAY_SCRATCH:/var/lib/mysql")
                .doesNotContain("persistent", "named");
        assertThat(plain(apps(TEAM, "db: {image: mysql, x-slipway: {movable: true}}")
                        .get(0)))
                .doesNotContain("persistent");
    }

    @Test
    void aWriteToAFolderOfTheProjectIsKeptOrRefused() throws IOException {
        write("uploads/README", "text");
        String volumes = "volumes: ['./uploads:/up']";
        assertThat(app(TEAM, volumes)).contains("read-only-copy:/up=true", "key:tmpfs,value:/up:ro");
        assertThat(app(TEAM, volumes + ", x-slipway: {mounts: {/up: copy}}"))
                .contains("/up/README")
                .doesNotContain("read-only");
        assertThat(translate(TEAM, "a: {image: i, " + volumes + ", x-slipway: {mounts: {/up: volume}}}")
                        .wanted()
                        .get(0)
                        .folder())
                .contains(folder.resolve("uploads"));
        assertThatThrownBy(() -> app(TEAM, volumes + ", x-slipway: {mounts: {/typo: volume}}"))
                .hasMessageContaining("/typo");
        assertThatThrownBy(() -> apps(TEAM, "db: {image: mysql, volumes: ['./uploads:/var/lib/mysql']}"))
                .hasMessageContaining("fills a volume with them once");
    }

    @Test
    void aFolderThatOnlyHasTheComposeFileIsForData() throws IOException {
        write("compose.yaml", "services:");
        assertThat(app(TEAM, "volumes: ['.:/etc/vpn']")).contains("/etc/vpn,mode:RW,persistent");
    }

    private static Volume own(String app, String path, String... names) {
        Json volume = Json.object()
                .with("app", app)
                .with("path", path)
                .with("instance", 0)
                .with("names", Json.texts(List.of(names)));
        return Json.parse(Responses.complete(volume.toString(), Volume.class)).as(Volume.class);
    }

    @Test
    void limitsStayWithinTheBaselinePolicy() {
        assertThat(app(INSTALLED, "cpus: 2")).contains("resourceLimits:{cpus:2,mem:unlimited},mem:256");
        assertThat(app(TEAM, "cpus: 2")).contains("mem:1024},mem:256");
        assertThat(app(TEAM, "mem_limit: 1.5G, mem_reservation: 64m")).contains("mem:1536},mem:384");
        assertThat(app(TEAM, "mem_limit: 67108864")).contains("mem:64},mem:64");
    }

    @Test
    void translatesBackupsIntoLabels() {
        assertThat(app(LAPTOP, "x-slipway: {backup: {before: dump, only: [a, b], pause: 1m}}"))
                .contains("SLIPWAY_BACKUP_BEFORE:dump", "SLIPWAY_BACKUP_ONLY:a,b", "SLIPWAY_BACKUP_PAUSE:60")
                .doesNotContain("backup:");
    }

    @Test
    void translatesCommandsChecksSecretsAndItsOwnExtension() {
        assertThat(app(
                        LAPTOP,
                        "entrypoint: sh -c, command: [a b], healthcheck: {test: [CMD, t, a b], interval: 1m30s},"
                                + " secrets: [{source: pw, mode: 0400}], x-slipway: {labels: {A: 1}}"))
                .contains(
                        "key:entrypoint,value:sh",
                        "args:[-c,a b]",
                        "exec t 'a b'",
                        "intervalSeconds:60",
                        "Failures:4",
                        ",A:1}")
                .contains("{path:/run/secrets/pw,mode:0400,secret:pw}", "source:shop/pw")
                .doesNotContain("sesame");
    }

    @Test
    void namesWhatItCannotHonourWithItsLine() {
        Translation translation = translate(LAPTOP, """
                a:
                  image: i
                  develop: {}
                  deploy:
                    rollback_config: {}
                  networks:
                    default: {ipv4_address: 192.0.2.2}
                  user: ${WHO:-}
                  cap_add: [NET_ADMIN]
                """);

        assertThat(String.join("\n", notes.lines()))
                .hasLineCount(3)
                .contains(":4: 'develop'", ":6: 'rollback_config'", ":8: 'ipv4_address'");
        assertThat(translation.place("/apps(0)/container/docker/parameters(0)/key"))
                .hasToString("c.yaml:10");
    }

    private Target after(String services) {
        return new Cluster(false, false, apps(INSTALLED, services));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "pg: {image: i, volumes: ['data:/d']} | named:{name:data,size:256,shared:false} | 1",
                "db: {image: i, volumes: ['data:/e']} | named:{name:data,size:256,shared:false} | 0",
                "db: {image: i, volumes: ['data:/d'], scale: 2} | named:{name:data,size:256,shared:true} | 0",
                "db: {image: i, volumes: ['other:/d']} | named:{name:other | 0",
                "db: {image: i, volumes: ['data:/d', 'other:/e']} | /d,mode:RW,persistent | 0",
                "pg: {image: i, volumes: ['/srv:/s']} | hostPath | 1"
            })
    void dataFollowsTheNameOfItsVolume(String edited, String mount, int replaced) {
        Target deployed = new Cluster(
                false,
                false,
                apps(INSTALLED, "db: {image: i, volumes: ['data:/d', '/srv:/s']}"),
                new GroupVolumes(List.of(own("/shop/db", "/d", "/shop/data")), Set.of(), false));
        Translation next = translate(deployed, edited);
        assertThat(plain(next.group())).contains(mount);
        assertThat(next.replaced()).hasSize(replaced);
    }

    @Test
    void aRenamedServiceCanKeepItsApp() {
        Translation renamed = translate(
                after("db: {image: i, volumes: ['data:/d']}"),
                "pg: {image: i, volumes: ['data:/d'], x-slipway: {id: db}}\na: {image: i, depends_on: [pg]}");

        assertThat(plain(renamed.group())).contains("id:/shop/db", "SHORT_NAMES:pg", "dependencies:[/shop/db]");
        assertThat(renamed.orphans()).isEmpty();
    }

    @Test
    void dataStaysWhereItIsWhenAUserLeavesOrTheLocalFolderFills() throws IOException {
        String first = "a: {image: i, volumes: ['data:/d', './own:/o', './both:/b']}\n";
        Target deployed = new Cluster(
                false,
                false,
                apps(INSTALLED, first + "b: {image: i, volumes: ['data:/d', './both:/b']}"),
                GroupVolumes.NONE.with(Set.of("/shop/data", "/shop/folder.both")));
        write("own/file", "from a run on the laptop");
        write("both/file", "from a run on the laptop");

        assertThat(plain(apps(deployed, first).get(0)))
                .contains("name:data", "/o,mode:RW,persistent", "name:folder.both")
                .doesNotContain("files");
    }

    @Test
    void aServiceMayHaveANameThatNoAppMayHave() {
        assertThat(plain(apps(LAPTOP, "tasks: {image: i}").get(0))).contains("id:/shop/tasks-service,", "NAMES:tasks}");
    }

    @Test
    void aServiceOfAnotherProfileIsNoOrphan() {
        Target deployed = after("a: {image: i}\nb: {image: i}\nc: {image: i}");

        assertThat(translate(deployed, "a: {image: i}\nb: {image: i, profiles: [p]}")
                        .orphans())
                .containsExactly("/shop/c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "db_init: {image: postgres, command: psql} | 0",
                "migrations: {image: i, restart: on-failure} | 1",
                "schema: {image: flyway/flyway} | 1",
                "create-order: {image: i} | 0",
                "cassandra-seed: {image: cassandra} | 0",
                "setup: {image: i, ports: [80]} | 0",
                "setup: {image: i, restart: always} | 0",
                "setup: {image: i, command: tail -f /dev/null} | 0",
                "setup: {image: i, x-slipway: {job: false}} | 0",
                "worker: {image: i} | 0"
            })
    void takesAServiceThatLooksLikeOneForAJobAndSaysSo(String service, int jobs) {
        assertThat(translate(LAPTOP, "a: {image: i}\n" + service)
                        .group()
                        .get("releaseJobs")
                        .items())
                .hasSize(jobs);
        assertThat(notes.lines())
                .filteredOn(line -> line.contains("looks like a service that ends"))
                .hasSize(jobs);
    }

    @Test
    void aJobWaitsUntilItsDatabaseListens() {
        assertThat(apps(LAPTOP, "a: {image: mysql}\nb: {image: mysql}\nseed: {image: i, depends_on: [a]}"))
                .map(app -> app.get("healthChecks").items().size())
                .containsExactly(1, 0, 0);
    }

    @Test
    void reservationsNeverKeepServicesFromStartingOnALaptop() {
        String large = "scale: 3, deploy: {resources: {reservations: {cpus: 1}, limits: {memory: 16g}}}";

        assertThat(app(LAPTOP, large)).contains("cpus:0.01,", "mem:16384}", "mem:32");
        assertThat(app(INSTALLED, large)).contains("cpus:1,", "mem:4096");
        assertThat(app(LAPTOP, "mem_reservation: 1g")).contains("cpus:0.1,", "mem:1024");
    }

    @Test
    void findsThePortsThatAServiceListensAtButTakesNoVersionForOne() {
        Json app = apps(INSTALLED, """
                a:
                  image: i
                  command: serve --port 7001 --bind 0.0.0.0:7002 --admin :7003
                  environment: {PORT: 7004, DB_PORT: 7999, IMAGE: "a:16"}
                  healthcheck: {test: "curl localhost:7005/up", retries: 0}
                """).get(0);

        assertThat(app.at("container", "portMappings").items())
                .map(port -> (int) port.get("containerPort").number(0))
                .containsExactly(7001, 7002, 7003, 7004, 7005);
        assertThat(plain(app)).contains("maxConsecutiveFailures:3");
    }

    @Test
    void mountedKeysAndPasswordsStayOutOfTheDefinition() throws IOException {
        write("tls/key.pem", "-----BEGIN PRIVATE KEY-----\nsesame");
        write(".env", "A=sesame");

        assertThat(app(TEAM, "volumes: ['./tls:/tls:ro', './.env:/app/.env']"))
                .contains("path:/tls/key.pem,secret:file-key-pem-", "source:shop/a-file-env-")
                .doesNotContain("sesame");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "image: i, volumes: ['/etc/localtime:/etc/localtime:ro'] | the variable TZ",
                "image: i, environment: [A = b] | write NAME=VALUE",
                "image: i, ports: [{target: 1, published: 81, mode: host}] | 'host' has no effect",
                "build: ., pull_policy: always | is always built"
            })
    void runsForATeamWithANote(String fields, String note) {
        assertThat(plain(apps(TEAM, "a: {" + fields + "}\nb: {image: i}").get(0)))
                .doesNotContain("hostPath", "key:dns");
        assertThat(notes.lines()).anyMatch(line -> line.startsWith("c.yaml:2: ") && line.contains(note));
    }

    @Test
    void pointsToTheSampleOfAMissingFile() throws IOException {
        write("a.env.example", "");

        assertThatThrownBy(() -> app(LAPTOP, "env_file: a.env")).hasMessageContaining("copy a.env.example");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "depends_on: [a] | form a circle",
                "depends_on: [b] | no service 'b'",
                "extends: a | extend each other",
                "volumes: ['b:/b'] | not in the file's 'volumes'",
                "ports: [70000] | from 1 to 65535",
                "volumes: [{type: bind, source: a, target: /a, bind: {create_host_path: false}}] | does not exist",
                "ports: 80 | expected a list",
                "mem_limit: much | not a size",
                "user: '${U:?who}' | U needs a value (who)",
                "env_file: none | does not exist",
                "network_mode: 'service:b' | are a pod",
                "volumnes: ['data:/d'] | the nearest supported name is 'volumes'",
                "volumes_from: [b] | not supported",
                "healthcheck: {develop: 1} | 'develop' is unknown",
                "x-slipwy: {login: true} | did you mean 'x-slipway'",
                "deploy: {x-slipway: {login: true}} | belongs directly into a service",
                "x-slipway: {logn: true} | the nearest supported name is 'login'",
                "user: $WHO | WHO is not set",
                "volumes: ['data:ro'] | 'ro' is not an absolute path",
                "volumes: ['data:/d:readonly'] | expected ro or rw",
                "volumes: [{type: volume, source: data, target: /d, volume: {subpath: a}}] | 'subpath'",
                "networks: [nope] | not in the file's 'networks'",
                "networks: [default], network_mode: host | exclude each other",
                "networks: {default: {ipv4_address: 192.0.2.2}}, command: ping 192.0.2.2 | use its name",
                "container_name: one, scale: 2 | cannot share",
                "mem_limit: 1g, deploy: {resources: {limits: {memory: 2g}}} | 'deploy' says 2g",
                "restart: alwys | not one of no, always",
                "ports: ['80:80/tpc'] | not one of tcp, udp",
                "ports: ['8080:80', '8080:81'] | published for /shop/a already",
                "pid: 'service:b' | are a pod"
            })
    void refusesWithTheLine(String fields, String cause) {
        assertThatThrownBy(() -> app(LAPTOP, fields))
                .hasMessageStartingWith("c.yaml:2: ")
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            dns: 192.0.2.1 | remove 'dns'
            ports: ['514:514/udp'] | needs the container network
            ports: ['443:443'] | edge ends TLS there
            ports: ['8080:80'], x-slipway: {tls: true} | needs a host
            deploy: {placement: {constraints: [node.role == manager]}} | use node.hostname
            scale: 0, x-slipway: {job: true} | a profile leaves it out
            networks: [back] | do not keep services apart
            """)
    void refusesWhatAClusterWouldNotDo(String fields, String cause) {
        assertThatThrownBy(() -> apps(INSTALLED, "a: {image: i, " + fields + "}\nb: {image: i}"))
                .hasMessageContaining(cause);
    }

    private static Target mac(List<Json> present, Volume... kept) {
        return new Cluster(true, false, present, new GroupVolumes(List.of(kept), Set.of(), true));
    }

    @Test
    void aVirtualEngineGetsNewDataAndOldDataStaysWhereItIs() {
        String volumes = "volumes: ['data:/db', /more]";
        List<Json> inFolders = apps(LAPTOP, "a: {image: i, " + volumes + "}");
        List<Json> inEngine = apps(mac(List.of()), "a: {image: i, " + volumes + "}");

        assertThat(plain(inEngine.get(0)))
                .contains("named:{name:data", "named:{name:a.more")
                .doesNotContain("persistent");
        assertThat(app(mac(inEngine), "scale: 2, " + volumes)).contains("named:{name:data");
        assertThat(app(mac(inFolders), volumes)).isEqualTo(plain(inFolders.get(0)));
        assertThat(app(mac(List.of(), own("/shop/a", "/db")), volumes))
                .contains("containerPath:/db,mode:RW,persistent", "named:{name:a.more");
    }

    @Test
    void theDataOfAFolderFollowsItToAnotherPath() {
        List<Json> before = apps(INSTALLED, "a: {image: i, volumes: ['./state:/one']}");
        assertThat(plain(before.get(0))).contains("SLIPWAY_COMPOSE_VOLUME_folder.state:/one");
        Target deployed = new Cluster(
                false,
                false,
                before,
                new GroupVolumes(List.of(own("/shop/a", "/one", "/shop/folder.state")), Set.of(), false));

        assertThat(app(deployed, "volumes: ['./state:/one']")).isEqualTo(plain(before.get(0)));
        assertThat(app(deployed, "volumes: ['./state:/two']"))
                .contains("/two,mode:RW,named:{name:folder.state")
                .doesNotContain("/one");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "load: {image: i, restart: 'no'} | true",
                "api: {image: i, restart: on-failure, ports: [80]} | true",
                "load: {image: i, deploy: {restart_policy: {condition: none}}} | true",
                "user-setup: {image: i} | true",
                "buckets: {image: minio/mc} | true",
                "setup: {image: i, restart: always} | false",
                "each: {image: i, restart: 'no', deploy: {mode: global}} | false",
                "worker: {image: i} | false"
            })
    void aServiceThatMayEndIsAnAppWithALabel(String service, boolean mayEnd) {
        assertThat(plain(apps(LAPTOP, "a: {image: i}\n" + service).get(1)).contains("SLIPWAY_MAY_END:true"))
                .isEqualTo(mayEnd);
    }

    @Test
    void equalWarningsAreOneLine() {
        translate(INSTALLED, "db: {image: mysql, scale: 2}\na: {image: i, develop: {}}\nb: {image: i, develop: {}}");
        assertThat(notes.summary())
                .satisfiesExactly(
                        line -> assertThat(line).contains("'develop'").endsWith("(also c.yaml:4)"),
                        line -> assertThat(line).contains("no port of 'a', 'b' is known"));
    }
}
