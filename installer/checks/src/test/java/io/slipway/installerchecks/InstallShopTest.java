package io.slipway.installerchecks;

import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.ShopExample;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A team's developer runs {@code examples/shop} on two installed agents. */
@Needs({
    Need.NAMESPACES,
    Need.NETWORK_TOOLS,
    Need.DOCKER,
    Need.DEBOOTSTRAP,
    Need.SSH,
    Need.IMAGES,
    Need.SHOP_IMAGES,
    Need.CURL
})
@LongTest(guards = {"deploy", "definitions", "shop", "compose"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallShopTest {
    private static final String HOSTS = "198.18.0.0/16";

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("shop"));
    private final List<TestHost> hosts = site.boot("first", "second");

    @Test
    void aChangeOfTheSchemaLosesNoRequest() throws IOException {
        try (DockerEngine builder = DockerEngine.onThisNetwork("--insecure-registry", HOSTS)) {
            builder.start();
            ShopExample.provideImages(builder);
            install();
            copyImages(builder);

            Workstation admin = Workstation.ofAdmin(installer, hosts.get(0));
            admin.importPackages("edge");
            admin.run("slipway package install registry --wait --set node.disk=500 --set security.login=false");
            admin.run("slipway network share /registry --with OUTSIDE");
            admin.run("slipway package install edge --wait --set service.public=false");
            String edge = TwoTeams.parse(admin.door().get("/v2/apps/edge"))
                    .at("/app/tasks/0/host")
                    .asText();

            Workstation developer = admin.ofNewDeveloper("sales");
            new ShopExample(
                            builder.folder().resolve("shop"),
                            edge,
                            script ->
                                    developer.attempt("export DOCKER_HOST=unix://" + builder.socket() + "\n" + script))
                    .follow("/sales/shop");
        }
    }

    private void install() {
        PackageFolder packages = PackageFolder.download(site.folder("packages"), hosts.get(0), "docker.io haproxy");
        hosts.parallelStream().forEach(host -> {
            packages.offerTo(host);
            host.root("systemctl mask haproxy");
            PackageFolder.install(host, "haproxy");
            // An engine cannot keep its layers on the layers of the host's own image.
            host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker");
            host.compileQuickly();
        });
        installer.hosts(site.key(), hosts.subList(0, 1), hosts, List.of());
        installer.add("docker: true", "dns: true", "docker-insecure-registries: [" + HOSTS + "]");
        installer.run().orFail();
    }

    /** The hosts cannot reach Docker Hub. The image that is built reaches them through the registry. */
    private void copyImages(DockerEngine builder) {
        Path archive = builder.folder().resolve("images.tar");
        builder.docker("save", "-o", archive.toString(), "nginx:1.28", "redis:7", "postgres:15", "registry:3.1.2");
        hosts.parallelStream().forEach(host -> {
            host.copy(archive, "/srv/images.tar");
            host.root("docker load -i /srv/images.tar");
        });
    }
}
