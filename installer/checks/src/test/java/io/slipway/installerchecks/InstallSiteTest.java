package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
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
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A site with uploads, a worker and PostgreSQL moves from {@code docker compose} to {@code slipway up}, and on to installed
 * hosts. These are destroyed, and two commands bring it back from S3 with the uploads of all stages.
 */
@Needs({
    Need.NAMESPACES,
    Need.NETWORK_TOOLS,
    Need.DOCKER,
    Need.DEBOOTSTRAP,
    Need.SSH,
    Need.IMAGES,
    Need.SHOP_IMAGES,
    Need.COMPOSE,
    Need.MINIO
})
@LongTest(guards = {"deploy", "definitions", "compose", "backups", "installer", "volumes"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallSiteTest {
    private static final String EXEC = "slipway app exec /site/web -- ";

    private final HostSite site = HostSite.shared();
    private final Path desk = site.folder("desk");
    private final TestHost laptop = site.boot("laptop").get(0);
    private final PackageFolder packages =
            PackageFolder.download(site.folder("site-packages"), laptop, "docker.io restic");
    private final List<String> uploads = new ArrayList<>();

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void allDataIsBackAfterEveryHostWasDestroyed() throws IOException {
        prepareLaptop();
        onLaptop("docker-compose up -d --wait");
        upload("a-compose", script -> onLaptop("docker-compose exec -T web " + script));
        onLaptop("docker-compose down");

        onLaptop(
                "systemd-run --unit up --setenv HOME=/root /srv/slipway/bin/slipway up --stop-tasks; until slipway node list | grep -q active; do sleep 1; done");
        assertThat(onLaptop("slipway deploy -f . --strict --timeout 5m 2>&1")).contains("site_data", "site_uploads");
        upload("b-up", script -> onLaptop(EXEC + script));
        onLaptop("slipway group remove /site --yes --wait");
        for (String volume : List.of("data", "uploads")) {
            Files.write(
                    desk.resolve(volume + ".tgz"),
                    Base64.getMimeDecoder()
                            .decode(onLaptop(
                                    "slipway volume export /site/%s %1$s.tgz >&2; base64 %1$s.tgz".formatted(volume))));
        }
        onLaptop("systemctl stop up docker");

        Installer installer = Installer.in(site.folder("first"));
        List<TestHost> old = boot("master", "agent");
        installer.hosts(site.key(), old.subList(0, 1), old.subList(1, 2), List.of());
        installer.add("docker: true", "dns: true");
        installer.run().orFail();
        loadImages(old.get(1));
        Workstation admin = Workstation.ofAdmin(installer, old.get(0));
        admin.run(
                "set -e; cd " + desk
                        + "; for v in data uploads; do slipway volume create /site/$v --from $v.tgz; done; slipway deploy -f site --timeout 5m");
        installer.run(withLocation("backup --to")).orFail();
        upload("c-cluster", script -> admin.run(EXEC + script));
        admin.run("slipway backup run");

        old.forEach(TestHost::powerOff);
        List<TestHost> fresh = boot("master2", "agent2");
        Installer.in(site.folder("empty"))
                .run(withLocation("restore --masters " + fresh.get(0).address() + " --agents "
                        + fresh.get(1).address() + " --from"))
                .orFail();
        loadImages(fresh.get(1));
        Workstation colleague = new Workstation(site.folder("colleague"), UserDoor.logIn(installer, fresh.get(0)));
        colleague.run("slipway cluster add test $SLIPWAY_URL --ca " + installer.state("ca/ca.pem"));
        assertThat(colleague.run("slipway volume list")).contains("/site/data was lost", "/site/uploads was lost");
        colleague.run("slipway backup volume restore --lost --yes");

        upload("d-restored", script -> colleague.run(EXEC + script));
    }

    /** Adds one, and waits until the site shows all with their files. */
    private void upload(String name, UnaryOperator<String> inSite) {
        uploads.add(name + "=" + name.toUpperCase(Locale.ROOT));
        String shown = Commands.await(
                "the upload " + name,
                Duration.ofMinutes(4),
                () -> Optional.of(inSite.apply("python3 /site_app.py " + name + " || sleep 2"))
                        .filter(text -> text.contains(name))
                        .orElse(null));
        assertThat(shown.strip().split(" ")).containsExactlyElementsOf(uploads);
    }

    private String onLaptop(String script) {
        return laptop.root("set -e; cd /srv/site; PATH=/srv/slipway/bin:$PATH; " + script);
    }

    private String[] withLocation(String command) {
        return "%s s3://backups/site --s3-endpoint http://%s:9000 --s3-credentials-file %s/s3 --key-file %3$s/key"
                .formatted(command, laptop.address(), desk)
                .split(" ");
    }

    /** It also has the S3 server, which outlives the cluster. */
    private void prepareLaptop() throws IOException {
        try (DockerEngine builder = DockerEngine.onThisNetwork()) {
            builder.start();
            ShopExample.provideImages(builder);
            builder.docker("save", "-o", desk + "/images.tar", "postgres:15", "python:3.11-slim");
        }
        Commands.run(
                "cp",
                "-r",
                Checkout.path("installer/checks/src/test/resources/site").toString(),
                desk.toString());
        Files.writeString(desk.resolve("site/password"), "sesame");
        Files.writeString(desk.resolve("s3"), "tester:the-secret");
        prepare(laptop);
        PackageFolder.install(laptop, "docker.io");
        laptop.root("systemctl start docker");
        loadImages(laptop);
        laptop.copy(desk.resolve("site"), "/srv/site");
        laptop.copy(Release.unpacked(), "/srv/slipway");
        for (String program : List.of("docker-compose", "minio")) {
            laptop.copy(UserCache.installed(program + "/bin/" + program).toRealPath(), "/usr/local/bin/" + program);
        }
        laptop.root(
                "mkdir -p /srv/s3/backups && systemd-run -E HOME=/root -E MINIO_UPDATE=off -E MINIO_BROWSER=off -E MINIO_ROOT_USER=tester"
                        + " -E MINIO_ROOT_PASSWORD=the-secret minio server --quiet /srv/s3");
    }

    private List<TestHost> boot(String... names) {
        List<TestHost> hosts = site.boot(names);
        hosts.parallelStream().forEach(this::prepare);
        return hosts;
    }

    private void prepare(TestHost host) {
        packages.offerTo(host);
        // An engine cannot keep its layers on the layers of the host's own image.
        host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker");
        host.compileQuickly();
    }

    /** The hosts cannot reach Docker Hub. */
    private void loadImages(TestHost host) {
        host.copy(desk.resolve("images.tar"), "/srv/images.tar");
        host.root("docker load -i /srv/images.tar");
    }
}
