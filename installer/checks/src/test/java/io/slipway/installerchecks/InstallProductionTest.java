package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.ShopExample;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows "Three commands" of docs/cluster/install.md on fresh hosts, unchanged except for addresses. Then the cluster meets the troubles of a week,
 * with limits of seconds and megabytes. A host outside has S3 and receives the alerts.
 */
@Needs({
    Need.NAMESPACES,
    Need.NETWORK_TOOLS,
    Need.DOCKER,
    Need.DEBOOTSTRAP,
    Need.SSH,
    Need.IMAGES,
    Need.SHOP_IMAGES,
    Need.CURL,
    Need.MINIO,
    Need.RESTIC
})
@LongTest(guards = {"installer", "backups", "volumes", "problems", "replication"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallProductionTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(shell|yaml)\n(.*?)^ *```$");
    private static final String MARKER = "marker-7f3a91c2";
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String DB = """
        id: /shop/db
        cmd: exec sleep 9999
        cpus: 0.1
        mem: 32
        volumes: ["rows:data:8Mi"]
        env: {KEY: {fromSecret: shop/key}}""";

    private final HostSite site = HostSite.shared();
    private final Path desk = site.folder("desk");
    private final DeskShell shell = new DeskShell(desk);
    private final TestHost outside = site.boot("outside").get(0);
    private final PackageFolder packages = PackageFolder.download(
            site.folder("packages"),
            outside,
            "docker.io haproxy keepalived lego restic busybox-static nftables conntrack");
    private List<TestHost> hosts = boot("m1", "m2", "m3");
    private Pager pager;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void threeCommandsGiveAClusterThatSurvivesItsFirstWeek() throws IOException {
        prepare();
        followThePage();
        new Exposure(shell, hosts, outside).check("nginx:1.28", 80);
        aDatabaseIsBackedUpAndReadBack();
        aPatchWaitsForAJob();
        aTaskIsStoppedAtItsDiskAndADatabaseIsWarned();
        aTokenExpires();
        aBackupIsDamaged();
        theKeyIsSealedAndRotated();
        noFileHasASecret();
        allHostsAreLost();
        noFileHasASecret();
    }

    private List<TestHost> boot(String... names) {
        List<TestHost> fresh = site.boot(names);
        fresh.parallelStream().forEach(host -> {
            packages.offerTo(host);
            // An engine cannot keep its layers on the layers of the host's own image.
            host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker");
            // As on a real machine, where systemd needs it to pass credentials.
            host.root("mount --make-rshared /");
            host.compileQuickly();
        });
        return fresh;
    }

    private void prepare() throws IOException {
        packages.offerTo(outside);
        PackageFolder.install(outside, "busybox-static");
        pager = new Pager(outside);
        outside.copy(UserCache.installed("minio/bin/minio").toRealPath(), "/usr/local/bin/minio");
        outside.root(
                "mkdir -p /srv/s3/backups && systemd-run -E HOME=/root -E MINIO_UPDATE=off -E MINIO_BROWSER=off -E MINIO_ROOT_USER=tester"
                        + " -E MINIO_ROOT_PASSWORD=" + MARKER + " minio server --quiet /srv/s3");
        Files.writeString(desk.resolve("hook.txt"), pager.webhook());
        Files.writeString(desk.resolve("ping.txt"), pager.heartbeat());
        Files.writeString(desk.resolve("s3.txt"), "tester:" + MARKER);
        shell.run("mkdir .ssh && cp " + site.key() + " .ssh/id_ed25519");
        try (DockerEngine builder = DockerEngine.onThisNetwork()) {
            builder.start();
            ShopExample.provideImages(builder);
            builder.docker("save", "-o", desk.resolve("image.tar").toString(), "nginx:1.28");
        }
    }

    private String s3() {
        return "http://" + outside.address() + ":9000";
    }

    private void followThePage() throws IOException {
        String page = Files.readString(Checkout.path("docs/cluster/install.md"));
        String section = page.substring(page.indexOf("## Three commands"), page.indexOf("## Step by step"));
        for (int i = 0; i < hosts.size(); i++) {
            section = section.replace("10.0.0." + (i + 1), hosts.get(i).address());
        }
        List<String> blocks = BLOCK.matcher(section.replace("https://s3.example.com", s3()))
                .results()
                .map(block -> block.group(2).stripIndent())
                .toList();
        assertThat(blocks).as("three commands and a file").hasSize(4);

        shell.run(blocks.get(0));
        assertThat(shell.run(blocks.get(1)))
                .contains("ops has accepted a test", "alive has accepted a test", "Commands now use the cluster");
        loadImage();
        Files.writeString(desk.resolve("web.yaml"), blocks.get(2));
        shell.run(blocks.get(3));
        everyHostServes();

        assertThat(pager.alerts()).anyMatch(alert -> alert.id().startsWith("test"));
        assertThat(desk.resolve("cluster/.private/secrets")).doesNotExist();
        assertThat(pager.alerts()).noneMatch(alert -> alert.id().startsWith("backup-"));

        shell.run("sed -i 's/^      service: .*/&\\n      timeouts: {keep-alive: 20}/' cluster/folder.yaml");
        assertThat(shell.run("slipway install"))
                .contains("0 created, 1 changed")
                .doesNotContain("accepted a test");
        everyHostServes();
    }

    /** The hosts cannot reach Docker Hub. */
    private void loadImage() {
        hosts.parallelStream().forEach(host -> {
            host.copy(desk.resolve("image.tar"), "/srv/image.tar");
            host.root("docker load -i /srv/image.tar");
        });
    }

    private void everyHostServes() {
        hosts.forEach(host ->
                shell.await("curl -fsS --noproxy '*' -m 5 -H 'Host: www.example.com' http://" + host.address() + "/"));
    }

    private void aDatabaseIsBackedUpAndReadBack() {
        shell.run("echo " + MARKER + " | slipway secret create shop/key");
        shell.run(
                "echo '" + DB + "' | slipway deploy -f - && slipway app exec /shop/db -- sh -c 'echo kept >data/row'");
        assertThat(gaps()).contains("unprotected-data:/shop/rows");

        shell.run("slipway backup run");
        Await.value(
                "the first read-back",
                SOON,
                () -> Set.copyOf(gaps()).equals(Set.of("logs-not-forwarded", "no-floating-address:/edge"))
                        ? true
                        : null);
        shell.run(
                "slipway health --production --accept logs-not-forwarded --accept no-floating-address:/edge --reason 'a test'");
        shell.run("slipway health --production");
    }

    private List<String> gaps() {
        return TwoTeams.parse(shell.attempt("slipway health --production --json 2>/dev/null")
                        .said())
                .findValuesAsText("id");
    }

    private void aPatchWaitsForAJob() {
        shell.run("""
            slipway job add shop.build --cmd 'sleep 80; true' --cpus 0.1 --mem 32
            slipway job run shop.build""");
        TestHost busy = Await.value(
                "the run",
                SOON,
                () -> hosts.stream()
                        .filter(host ->
                                !host.root("pgrep -fx 'sleep 80' || true").isBlank())
                        .findFirst()
                        .orElse(null));

        assertThat(shell.run("slipway install patch --run true " + busy.address()))
                .contains("shop.build");
        assertThat(TwoTeams.parse(shell.run("slipway job show shop.build --json"))
                        .findValuesAsText("successCount"))
                .contains("1");
        everyHostServes();
    }

    private void aTaskIsStoppedAtItsDiskAndADatabaseIsWarned() {
        Instant start = Instant.now();
        shell.run("slipway app exec /shop/db -- sh -c 'head -c 6700000 /dev/zero >data/big'");
        shell.run(
                "echo 'id: /shop/hog\ncmd: head -c 20000000 /dev/zero >f; sleep 9999\ncpus: 0.1\nmem: 64\ndisk: 5' | slipway app add -f -");
        shell.await("slipway app status /shop/hog | grep 'disk limit exceeded'");
        Pager.Alert full = pager.awaitFiring("volume-full", "/shop", start);
        assertThat(full.critical()).isFalse();

        shell.run("slipway app remove /shop/hog --force && slipway app exec /shop/db -- rm data/big");
        pager.awaitEnd(full);
    }

    private void aTokenExpires() {
        Instant start = Instant.now();
        shell.run("slipway auth token create builds --expires 30s | slipway secret create shop/ci");
        Pager.Alert alert = pager.awaitFiring("token-expiring", "/shop/ci", start);

        shell.run(alert.next());
        pager.awaitEnd(alert);
    }

    private void aBackupIsDamaged() {
        Instant start = Instant.now();
        outside.root("rm -r /srv/s3/backups/prod/volumes/*/*/data/*");
        assertThat(shell.attempt("slipway backup read-back").exitCode()).isEqualTo(1);
        Pager.Alert alert = pager.awaitFiring("volume-backup-damaged", "", start);

        shell.run(alert.next());
        pager.awaitEnd(alert);
        assertThat(shell.run("slipway backup rehearse --key-file cluster/.private/backup.key"))
                .contains("/shop/rows", "has succeeded");
    }

    private void theKeyIsSealedAndRotated() {
        shell.run(
                "echo 'seal-log-key: true' >>cluster.yaml && slipway install deploy && slipway install encrypt --rotate");
        hosts.forEach(host -> assertThat(host.root("ls /etc/slipway").lines())
                .contains("log.key.sealed")
                .doesNotContain("log.key"));
    }

    /** The marker is the value of a secret in use, and the key for S3. A file that has it shows that the search works. */
    private void noFileHasASecret() {
        String search =
                "echo %1$s >/var/control; grep -rlsaF -D skip %1$s /etc /opt /var /root /home /tmp /srv/s3 || true"
                        .formatted(MARKER);
        Stream.concat(hosts.stream(), Stream.of(outside))
                .parallel()
                .forEach(host -> assertThat(host.root(search)
                                .lines()
                                .filter(file ->
                                        !host.equals(outside) || file.matches("/var/control|/srv/s3/backups/.*")))
                        .as(host.name())
                        .containsExactly("/var/control"));
        shell.run("slipway backup state.backup --force");
        assertThat(shell.run("grep -rlaF " + MARKER + " .").lines()).containsExactly("./s3.txt");
    }

    private void allHostsAreLost() {
        shell.run(
                "slipway backup run && mv cluster/.private/backup.key . && rm -r .slipway-install cluster.yaml cluster .config");
        hosts.forEach(TestHost::powerOff);
        hosts = boot("n1", "n2", "n3");
        String all = hosts.stream().map(TestHost::address).collect(Collectors.joining(","));

        shell.run(
                "slipway install restore --from s3://backups/prod --s3-endpoint %s --s3-credentials-file s3.txt --key-file backup.key --masters %2$s"
                                .formatted(s3(), all)
                        + " --agents " + all + " --accept-new-host-keys");
        loadImage();
        shell.run("slipway install reset-password && slipway backup volume restore --lost --yes");
        shell.await("slipway app exec /shop/db -- sh -c 'cat data/row; echo $KEY' | tr '\\n' ' ' | grep -q 'kept "
                + MARKER + "'");
        everyHostServes();
        assertThat(gaps()).doesNotContain("plain-secrets", "no-receiver", "no-backups");
    }
}
