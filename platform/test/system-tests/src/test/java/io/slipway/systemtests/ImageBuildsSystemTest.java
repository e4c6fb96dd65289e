package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Teams build images with the real buildah: in jobs, and in the builds of a real controller. */
@LongTest(guards = {"agent", "jenkins", "jenkins-agents"})
@SystemTest(part = Part.SERVICES)
@Needs({Need.ROOT, Need.NAMESPACES, Need.BUILDAH, Need.IMAGES})
class ImageBuildsSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int STEPS = 6;

    /** A plain Dockerfile, one with chown, one with USER, and one whose base has a file of a second group. */
    private static final String BUILD = """
            set -eu
            echo ids $(cat /proc/self/uid_map)
            mkdir -p source/root/bin source/root/etc && cd source
            cp "$(command -v busybox)" root/bin
            for name in sh chown stat id cat mkdir; do ln -s busybox root/bin/$name; done
            echo 'a file of the checkout' >file
            touch root/etc/shadow
            pack() { tar -C root --mtime=@0 --sort=name --numeric-owner --owner=0 "$@"; }
            pack --group=0 -cf plain.tar bin
            cp plain.tar groups.tar && pack --group=42 -rf groups.tar etc/shadow
            base() {
              buildah inspect --type image $1 >/dev/null 2>&1 && return
              from=$(buildah from scratch) && buildah add -q $from $1.tar / && buildah commit -q --rm $from $1
            }
            build() {
              printf "$2" >Dockerfile
              buildah build --layers -t $1 .
            }
            base plain
            base groups
            build simple 'FROM plain\\nRUN mkdir /app\\n'
            build owned 'FROM plain\\nRUN mkdir /own && chown 1000:1000 /own\\n'
            build user 'FROM owned\\nCOPY file /\\nUSER 1000\\nRUN cat /file >/own/copy\\n'
            build shadow 'FROM groups\\nRUN stat -c %%g /etc/shadow >/group\\n'
            echo found $(buildah run $(buildah from user) sh -c 'stat -c %u:%g /own; stat -c %u /own/copy; cat /own/copy') \\
              $(buildah run $(buildah from shadow) stat -c %g /etc/shadow)
            """;

    private static final String FOUND = "found 1000:1000 1000 a file of the checkout 42";

    @TempDir
    static Path folder;

    private static Slipway cluster;

    @BeforeAll
    static void up() {
        cluster = Slipway.withTeam(folder.resolve("home"), "--stop-tasks", "--resources", "cpus:4;mem:8192;disk:40000");
    }

    @AfterAll
    static void down() {
        cluster.close();
    }

    private static String cli(Slipway who, String... arguments) {
        Slipway.Outcome done = who.cli(LIMIT, arguments);
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    private static String job(String team) throws IOException {
        ObjectNode job = (ObjectNode) Slipway.JSON.readTree("""
                {"run": {"cpus": 0.5, "mem": 512, "buildImages": true, "volumes": [
                  {"containerPath": "cache", "mode": "RW", "named": {"name": "layers", "size": 500, "shared": true}}]}}""");
        job.put("id", team + ".image").withObject("/run").put("cmd", BUILD);
        return Files.writeString(folder.resolve(team + ".json"), job.toString()).toString();
    }

    private static String run(Slipway who, String team) {
        Slipway.Outcome run = who.cli(LIMIT, "job", "run", team + ".image", "--wait");
        Slipway.Outcome log = who.cli("job", "log", team + ".image", "-n", "200");
        assertThat(run.exitCode()).as("%s %s", run, log).isZero();
        return log.out();
    }

    private static long cached(String output) {
        return output.lines().filter(line -> line.contains("Using cache")).count();
    }

    @Test
    void jobsOfTwoTeamsBuildWithTheirOwnIdsAndCaches() throws IOException {
        cluster.put("/slipway/v1/teams/bank", "{}");
        Slipway ann = cluster.developer("ann", "/shop");
        Slipway bob = cluster.developer("bob", "/bank");
        assertThat(ann.cli("job", "add", "--file", job("shop")).err())
                .contains("run.buildImages", "slipway policy allow /shop/image build-images");
        cli(cluster, "policy", "allow", "/shop/image", "build-images");
        cli(cluster, "policy", "allow", "/bank", "build-images");
        cli(ann, "job", "add", "--file", job("shop"));
        cli(bob, "job", "add", "--file", job("bank"));

        String cold = run(ann, "shop");
        String again = run(ann, "shop");
        String other = run(bob, "bank");

        assertThat(List.of(cold, again, other)).allMatch(output -> output.contains(FOUND));
        assertThat(Stream.of(cold, again, other).map(ImageBuildsSystemTest::cached))
                .containsExactly(0L, (long) STEPS, 0L);
        assertThat(List.of(cold, again)).allMatch(output -> output.contains("ids 0 70000 1 1 1879048192 65536"));
        assertThat(other).contains("ids 0 70001 1 1 1879113728 65536");
    }

    @Test
    void theNextBuildAgentFindsTheLayersAndPushesTheImage() throws IOException {
        int port = Ports.free();
        Path config = Files.writeString(folder.resolve("registry.yml"), """
                {version: 0.1, storage: {inmemory: {}}, http: {addr: '127.0.0.1:%d'}, auth: {htpasswd: {realm: test, path: %s}}}""".formatted(
                        port, Files.writeString(folder.resolve("users"), TestImages.HTPASSWD + "\n")));
        Process registry = new ProcessBuilder("docker-registry", "serve", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("registry.log").toFile())
                .start();
        try {
            JenkinsDriver jenkins = controllerWithPool();
            jenkins.create("image", "images", BUILD + """
                    printf open-sesame | buildah login --tls-verify=false --username alice --password-stdin 127.0.0.1:%1$d
                    buildah push --tls-verify=false --digestfile digest user 127.0.0.1:%1$d/shop/user:1
                    echo pushed $(cat digest) by $NODE_NAME""".formatted(port));

            List<String> pushed =
                    Stream.of(1, 2).map(number -> build(jenkins, number)).toList();

            assertThat(pushed.get(1))
                    .isNotEqualTo(pushed.get(0))
                    .startsWith(pushed.get(0).split(" by ")[0]);
        } finally {
            registry.destroyForcibly();
        }
    }

    private static JenkinsDriver controllerWithPool() {
        Slipway eve = cluster.developer("eve", "/shop");
        String token = eve.cli("auth", "token", "create", "ci", "--json")
                .json()
                .path("token")
                .asText();
        eve.put("/secrets/v1/secret/default/shop/account", "{'value':'" + token + "'}");
        cli(cluster, "policy", "allow", "/shop/agents", "build-images");
        String account = " --wait --set service.account-token=shop/account";
        cli(eve, ("package install hudson --set service.name=shop/ci --set node.cpus=0.5" + account).split(" "));
        String templates = "[{'name':'images','mem':512,'build_images':true,'cache':500,'one_shot':true,'maximum':1}]";
        cli(
                eve,
                ("package install jenkins-agents --set service.name=shop/agents --set controller.app=/shop/ci"
                                + " --set controller.token=shop/ci/pool-token --set controller.connection=tcp"
                                + " --set templates=\"" + templates.replace("'", "\\\"") + "\"" + account)
                        .split(" "));
        return new JenkinsDriver(
                eve, "shop/ci", List.of("Cookie", "dcos-acs-auth-cookie=" + token, "X-Requested-With", "test"));
    }

    /** Returns the line with its digest and its agent. */
    private static String build(JenkinsDriver jenkins, int number) {
        jenkins.build("image");
        String result =
                jenkins.awaitBuild("image", number, LIMIT).path("result").asText();
        String console = jenkins.console("image", number);
        assertThat(result).as(console).isEqualTo("SUCCESS");
        assertThat(console).contains(FOUND);
        assertThat(cached(console)).as(console).isEqualTo(number == 1 ? 0 : STEPS);
        return console.lines()
                .filter(line -> line.startsWith("pushed sha256:"))
                .findFirst()
                .orElseThrow();
    }
}
