package io.slipway.systemtests;

import io.slipway.testing.Await;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A master and a public agent with a real Docker engine and two registries, all on a host of their own. */
final class ContainerCluster implements AutoCloseable {
    /** The registry that needs a login. */
    static final String PRIVATE = "127.0.0.1:5001";

    /** Long enough for a busy machine to unpack a layer. */
    static final Duration PULL_STALL = Await.scaled(Duration.ofSeconds(15));

    final HostNetwork network;
    final DockerEngine engine;
    final RoleProcess master;
    final RoleProcess agent;
    final Slipway slipway;

    ContainerCluster(Path folder) throws IOException {
        this(folder, Slipway.LAUNCHER);
    }

    /** @param program the command of the release that master and agent start with */
    ContainerCluster(Path folder, Path program) throws IOException {
        network = new HostNetwork(Files.createDirectory(folder.resolve("hosts")));
        Host host = network.host("node");
        host.run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0"); // for virtual IPs; it has no default route
        TestImages.registry(host, folder, 5000, false);
        TestImages.registry(host, folder, 5001, true);
        // The engine gives up a silent registry after 10 s, before PULL_STALL; one that may use HTTP gets 15 s more.
        String silent = "--insecure-registry=" + network.ownAddress() + "/32";
        engine = DockerEngine.inNetworkOf(
                host.pid(),
                "--live-restore",
                "--registry-mirror",
                "http://127.0.0.1:5000",
                silent,
                "--insecure-registry=" + network.address("node") + ":30010");
        engine.start();
        TestImages.build(engine);
        TestImages.push(engine, "127.0.0.1:5000/library/nginx:1.9.14");
        TestImages.push(engine, PRIVATE + "/team/web:1");
        engine.docker("rmi", TestImages.NAME);

        slipway = Slipway.at("http://" + network.address("node") + ":7070");
        Map<String, String> settings =
                new HashMap<>(Map.of("host", network.address("node"), "join-token", MasterFleet.TOKEN));
        master = new RoleProcess("master", folder, "master", settings).on(Optional.of(host));
        settings.put("masters", slipway.url());
        // Jobs only use what is not reserved.
        settings.put(
                "resources",
                "cpus(slave_public):4;mem(slave_public):4096;disk(slave_public):4096;ports(slave_public):[31000-32000];cpus:1;mem:512;disk:100;ports:[30000-30010];gpus:1");
        settings.put("docker", engine.socket().toString());
        settings.put("pull-stall", PULL_STALL.toSeconds() + "s");
        settings.put("container-dns", network.address("node"));
        agent = new RoleProcess("agent", folder, "agent", settings).on(Optional.of(host));
        master.from(program).start();
        agent.from(program).start();
    }

    @Override
    public void close() {
        agent.close();
        master.close();
        engine.close();
        network.close();
    }
}
