package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@code pipelines/delivery/store} on two installed hosts. After the set-up the team only uses git and Gitea, whose
 * webhooks start the builds. The controller is Hudson.
 */
@Needs({
    Need.NAMESPACES,
    Need.NETWORK_TOOLS,
    Need.DOCKER,
    Need.DEBOOTSTRAP,
    Need.SSH,
    Need.GIT,
    Need.GITEA,
    Need.SKOPEO,
    Need.SOPS
})
@LongTest(guards = {"delivery", "folders", "registry", "jenkins-agents"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallDeliveryTest {
    private static final String PROGRAMS =
            "git jq haproxy postgresql patroni python3-etcd python3-idna etcd-server pgbackrest";
    private static final String SKOPEO =
            "skopeo --insecure-policy copy -q --src-tls-verify=false --dest-tls-verify=false ";
    private static final String PRODUCTION = "production.shop.example.com";

    /** The hosts cannot reach Docker Hub. They have Python and its driver for Patroni. */
    private static final String BASE_IMAGE = """
            set -e
            mkdir /srv/base && cd /srv/base
            cp -rL --parents -t . /bin/sh /usr/bin/python3 /usr/lib/python3.11 /usr/lib/python3/dist-packages/psycopg2 /etc/passwd /etc/group
            find . -type f -perm -100 -o -name '*.so' | xargs ldd 2>/dev/null | grep -o '[[:space:]]/[^ ]*' | sort -u | xargs cp -L --parents -t .
            tar -c . | docker import -c 'ENV PATH=/usr/bin:/bin' - %1$s/base/python:3
            echo %2$s | docker --config /srv/login login --username admin --password-stdin %1$s
            docker --config /srv/login push %1$s/base/python:3
            docker rmi %1$s/base/python:3
            """;

    private final HostSite site = HostSite.shared();
    private final List<TestHost> hosts = site.boot("first", "second");
    private final String registry = hosts.get(1).address() + ":31500";
    private final Path desk = site.folder("desk");
    private Installer installer;
    private Workstation admin;
    private Gitea gitea;
    private FreestyleJob job;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void aPullRequestReachesProductionAndTheClusterCanBeMadeAgain() throws Exception {
        prepareHosts();
        install();
        applyTheAdminsFolder();
        hosts.get(1)
                .script(BASE_IMAGE.formatted(registry, admin.door().variables().get("SLIPWAY_TOKEN")));
        connectGitea();

        git("init -q -b main", "add .", "commit -qm Store", "push -q " + gitea.remote() + " main");
        job.succeeded(1);
        assertThat(visit(PRODUCTION)).isEqualTo("Welcome, visitor 1");

        int pullRequest = aPullRequestGetsAPreview();
        theMergeLosesNoRequest(pullRequest);
        thePreviewIsGone(pullRequest);
        aForkGetsNoPreview();
        anExportMakesTheSameCluster();
    }

    private void prepareHosts() {
        PackageFolder packages = PackageFolder.download(
                site.folder("packages"), hosts.get(0), "docker.io buildah runc docker-registry " + PROGRAMS);
        hosts.parallelStream().forEach(host -> {
            packages.offerTo(host);
            host.root("systemctl mask haproxy etcd patroni postgresql postgresql@.service");
            host.root("echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/quick");
            PackageFolder.install(host, PROGRAMS);
            // Neither an engine nor buildah can keep its layers on the layers of the host's own image.
            host.root("mkdir /var/lib/docker /var/lib/slipway && mount -t tmpfs layers /var/lib/docker"
                    + " && mkdir /mnt/disk/slipway && mount --bind /mnt/disk/slipway /var/lib/slipway");
            host.script("""
                    mkdir -p /etc/containers/registries.conf.d
                    printf '[[registry]]\\nlocation = "%s"\\ninsecure = true\\n' >/etc/containers/registries.conf.d/cluster.conf
                    """.formatted(registry));
            host.compileQuickly();
        });
    }

    private void install() {
        installer = Installer.in(site.folder("delivery"));
        installer.hosts(site.key(), hosts.subList(0, 1), hosts, List.of());
        installer.add(
                "docker: true",
                "docker-insecure-registries: ['" + registry + "']",
                "buildah: true",
                "docker-registry: true",
                "agent-settings: {resources: 'cpus:4;mem:6000;disk:30000'}");
        installer.run().orFail();
        admin = Workstation.ofAdmin(installer, hosts.get(0));
        admin.importPackages("edge,postgresql,hudson,jenkins-agents");
    }

    private void applyTheAdminsFolder() {
        Commands.run("cp", "-r", Checkout.path("pipelines/delivery/store").toString(), desk.toString());
        // Hudson has no multibranch jobs, so this is the set-up of 0.3.0, which has to keep working.
        atDesk("cp -r " + Checkout.path("installer/checks/src/test/resources/delivery-0.3.0") + " cluster");
        atDesk("sed -i 's/package: jenkins$/package: hudson/; s/websocket/tcp/' cluster/jenkins.yaml");
        atDesk("slipway apply cluster --var registry=" + hosts.get(1).address());
        assertThat(hosts.get(1).root("ss -ltnH 'sport = :5000'"))
                .as("the service of Debian's package")
                .isEmpty();
    }

    private void connectGitea() throws IOException {
        JsonNode controller = task("/shop/jenkins");
        String address = controller.path("host").asText();
        gitea = Gitea.start(hosts.get(0), address);
        job = new FreestyleJob(
                hosts.get(0),
                "http://%s:%s/service/shop/jenkins".formatted(address, controller.at("/ports/0")),
                secret("shop/jenkins/admin-password"));
        String variables =
                "\nexport SLIPWAY_TOKEN=%s REPOSITORY=%s BASE=%s/base/python:3 CANARY='--steps 10:20s,50:10s --keep-old 5s'\n"
                        .formatted(secret("shop/deploy-token"), gitea.repository(), registry);
        job.create("images", Files.readString(desk.resolve("store/webhook.sh")).replaceFirst("\n", variables));
        gitea.addWebhook(job.trigger(), job.authorization());
    }

    private int aPullRequestGetsAPreview() {
        git("checkout -qb greeting");
        greet("Hi");
        int number = gitea.openPullRequest("greeting");
        job.succeeded(2);
        String preview = "pr-" + number + ".shop.example.com";
        assertThat(visit(preview)).as("no password without TLS").contains(" 503 ");
        atDesk("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout site.key -out site.crt"
                + " -subj /CN=site -addext 'subjectAltName=DNS:*.shop.example.com'"
                + " && cat site.crt site.key | slipway secret create edge/certificates/site");
        Commands.await(
                "the certificate", Duration.ofMinutes(3), () -> visit(preview).contains(" 301 ") ? true : null);
        assertThat(visitSecurely(preview, "--include")).as("without its login").contains(" 401");
        String password = admin.attempt("slipway secret get shop/pr-" + number + "/login")
                .said()
                .strip();
        String login = "--user 'ann:" + password + "'";
        assertThat(visitSecurely(preview, login)).as("its own database").isEqualTo("Hi, visitor 1");

        greet("Hello");
        job.succeeded(3);
        assertThat(visitSecurely(preview, login)).isEqualTo("Hello, visitor 2");
        assertThat(visit(PRODUCTION)).isEqualTo("Welcome, visitor 2");
        assertThat(atDesk("slipway preview list")).contains("/shop/pr-" + number);
        assertThat(leftovers(number)).contains("/web", "/db/users/store");
        assertThat(admin.attempt("slipway network check /shop/pr-" + number + "/web /shop/production/db")
                        .said())
                .contains("has not shared the port with shop:previews");
        atDesk("slipway secret delete edge/certificates/site --yes");
        Commands.Outcome beyondItsShare =
                admin.attempt("SLIPWAY_TOKEN=$(slipway secret get shop/deploy-token) slipway app scale /shop/pr-"
                        + number + "/web 9");
        assertThat(beyondItsShare.exitCode()).as(beyondItsShare.said()).isNotZero();
        assertThat(beyondItsShare.said()).contains("preview");
        return number;
    }

    /** The merge starts two builds, in either order: one removes the preview, and one releases. */
    private void theMergeLosesNoRequest(int pullRequest) throws InterruptedException {
        String before = atDesk("slipway app image /shop/production/web");
        List<String> answers;
        try (Visitors visitors = new Visitors(edge(), PRODUCTION)) {
            gitea.merge(pullRequest);
            job.succeeded(4);
            job.succeeded(5);
            answers = visitors.leave();
        }
        assertThat(answers.stream().filter(answer -> !answer.matches("(Welcome|Hello), visitor \\d+")))
                .as("lost requests")
                .isEmpty();
        String versions = answers.stream().map(answer -> answer.substring(0, 1)).collect(Collectors.joining());
        System.out.println(answers.size() + " requests, none lost");
        assertThat(versions)
                .as("a step in which the old version has most requests")
                .startsWith("W")
                .containsPattern("(HW{5,}){3}")
                .endsWith("H");
        assertThat(visit(PRODUCTION)).as("each is stored once").isEqualTo("Hello, visitor " + (answers.size() + 3));
        assertThat(atDesk("slipway app image /shop/production/web"))
                .contains("@sha256:")
                .isEqualTo(atDesk("slipway app image /shop/staging/web"))
                .isNotEqualTo(before);
    }

    private void thePreviewIsGone(int number) {
        assertThat(leftovers(number)).isEmpty();
        assertThat(visit("pr-" + number + ".shop.example.com")).matches("HTTP/1.. (404|503) .*");
    }

    private void aForkGetsNoPreview() {
        int number = gitea.openPullRequest(gitea.branchOfAFork());
        assertThat(job.succeeded(6)).contains("from a fork");
        assertThat(leftovers(number)).isEmpty();
    }

    /** The lines of lists that name a preview. */
    private String leftovers(int number) {
        return atDesk("for kind in preview app package volume secret; do slipway $kind list; done >lists;"
                + " grep shop/pr-" + number + " lists || true");
    }

    /** An export has no images, so they are copied between the registries. */
    private void anExportMakesTheSameCluster() {
        String image = atDesk("slipway app image /shop/production/web").strip();
        String tag = "docker://" + image.substring(0, image.indexOf('@'));
        atDesk("slipway network share /registry --with OUTSIDE");
        atDesk(SKOPEO + "--preserve-digests --src-creds admin:$SLIPWAY_TOKEN " + tag + " dir:image");
        atDesk("slipway network share /registry --with OUTSIDE --remove");
        atDesk("age-keygen -o age.key; slipway export exported --age $(age-keygen -y age.key)");

        installer.run("uninstall", "--yes").orFail();
        install();
        assertThat(atDesk("slipway app list; slipway team list; slipway volume list"))
                .doesNotContain("shop", "registry");
        atDesk("slipway apply exported --dry-run || code=$?; test $code = 6");
        atDesk("slipway package install registry --wait --set node.program=docker-registry --set security.teams=true"
                + " --set service.host=" + hosts.get(1).address());
        atDesk("slipway network share /registry --with OUTSIDE");
        atDesk(SKOPEO + "--preserve-digests --dest-creds admin:$SLIPWAY_TOKEN dir:image " + tag);
        atDesk("slipway network share /registry --with OUTSIDE --remove");
        atDesk("slipway apply exported");

        atDesk("slipway apply exported --dry-run"); // with a difference its exit code is 6
        assertThat(atDesk("slipway app image /shop/production/web").strip()).isEqualTo(image);
        assertThat(visit(PRODUCTION)).isEqualTo("Hello, visitor 1");
    }

    private void greet(String greeting) {
        atDesk("sed -i 's/^GREETING = .*/GREETING = \"" + greeting + "\"/' store/server.py");
        git("commit -qam " + greeting, "push -q " + gitea.remote() + " greeting");
    }

    private void git(String... commands) {
        for (String command : commands) {
            atDesk("no_proxy='*' git -C store -c user.name=Ann -c user.email=ann@example.com " + command);
        }
    }

    private String atDesk(String script) {
        Commands.Outcome outcome = admin.attempt(
                "set -e; cd %s; export PATH=$PATH:$HOME/.cache/sops/bin SOPS_AGE_KEY_FILE=%1$s/age.key no_proxy=%s\n%s"
                        .formatted(desk, hosts.get(1).address(), script));
        System.out.print(outcome.said());
        return outcome.orFail();
    }

    private String secret(String path) {
        return admin.run("slipway secret get " + path).strip();
    }

    private String visit(String host) {
        return Visitors.visit(edge(), host);
    }

    private String visitSecurely(String host, String options) {
        return atDesk("curl -sS --noproxy '*' -m 30 --cacert site.crt --resolve %s:443:%s %s https://%1$s/"
                        .formatted(host, edge(), options))
                .strip();
    }

    private String edge() {
        return task("/edge").path("host").asText();
    }

    private JsonNode task(String app) {
        return TwoTeams.parse(admin.door().get("/v2/apps" + app)).at("/app/tasks/0");
    }
}
