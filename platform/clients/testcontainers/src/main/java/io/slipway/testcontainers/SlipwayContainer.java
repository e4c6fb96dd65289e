package io.slipway.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import io.slipway.client.SlipwayClient;
import io.slipway.http.NetworkTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A cluster of one node, without logins, in a container. See docs/reference/apps.md. */
public final class SlipwayContainer extends GenericContainer<SlipwayContainer> {
    private static final int PORT = 7070;
    private static final String START = "/opt/start-slipway";

    private final Distribution distribution;
    private final DockerImageName base;
    private final List<String> options = new ArrayList<>();
    private final List<String> localImages = new ArrayList<>();
    private boolean engine;

    /** @param distribution the folder of an unpacked release, which runs on Eclipse Temurin 25 */
    public SlipwayContainer(Path distribution) {
        this(distribution, DockerImageName.parse("eclipse-temurin:25.0.5.1_2-jdk-noble"));
    }

    /**
     * Runs a release in an image of your choice.
     *
     * @param base has Java 25 or newer, a shell, and the programs that tasks without an image need
     */
    public SlipwayContainer(Path distribution, DockerImageName base) {
        super(base);
        this.distribution = new Distribution(distribution);
        this.base = base;
        this.distribution
                .portableParts()
                .forEach(part ->
                        withCopyFileToContainer(MountableFile.forHostPath(part), "/opt/slipway/" + part.getFileName()));
        withCopyFileToContainer(MountableFile.forClasspathResource("io/slipway/testcontainers/start.sh"), START);
        withCreateContainerCmdModifier(this::complete);
        waitingFor(Wait.forLogMessage(".*Slipway.* is ready.*", 1).withStartupTimeout(Duration.ofMinutes(2)));
    }

    /** Adds options of {@code slipway up}, such as {@code "--agents", "3"}. */
    public SlipwayContainer withOptions(String... words) {
        options.addAll(List.of(words));
        return this;
    }

    /**
     * Gives the cluster its own Docker engine, for definitions with images. The container then has SYS_ADMIN.
     *
     * @param images to copy from the test's engine, such as one that the build has made; others are pulled
     */
    public SlipwayContainer withEngine(String... images) {
        engine = true;
        localImages.addAll(List.of(images));
        setImage(new ImageFromDockerfile()
                .withFileFromString("Dockerfile", """
            FROM %s
            RUN command -v dockerd || { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y docker.io; }
            """.formatted(base.asCanonicalNameString())));
        return withEnv("SLIPWAY_ENGINE", "1");
    }

    /** Returns the address of the API and the web UI. */
    public URI url() {
        return URI.create("http://" + getHost() + ":" + getMappedPort(PORT));
    }

    /** Returns a client of the cluster. */
    public SlipwayClient client() {
        return new SlipwayClient(new NetworkTransport(url()));
    }

    /**
     * Runs a client command on the test's machine, such as {@code "deploy", "-f", "app.yaml"}.
     *
     * @return its standard output
     * @throws IllegalStateException with all its output, if it fails
     */
    public String run(String... words) {
        return distribution.run(url(), List.of(words));
    }

    @Override
    protected void configure() {
        addExposedPort(PORT);
        List<String> command = new ArrayList<>(List.of("--port", String.valueOf(PORT), "--allow-host", getHost()));
        getNetworkAliases().forEach(alias -> command.addAll(List.of("--allow-host", alias)));
        command.addAll(options);
        if (!options.contains("--auth")) {
            command.add("--no-login");
        }
        setCommand(command.toArray(String[]::new));
    }

    private void complete(CreateContainerCmd command) {
        HostConfig host = Objects.requireNonNull(command.getHostConfig());
        command.withEntrypoint("sh", START);
        host.withInit(true); // collects the processes of ended tasks
        host.withPortBindings(reachableAt(getHost(), host.getPortBindings()));
        if (engine) {
            host.withCapAdd(Capability.SYS_ADMIN, Capability.NET_ADMIN, Capability.SYS_PTRACE)
                    .withSecurityOpts(List.of("seccomp=unconfined", "apparmor=unconfined", "label=disable"))
                    .withCgroupnsMode("private");
            // An engine cannot keep its layers on the layers of an image.
            command.withVolumes(new Volume("/var/lib/docker"), new Volume("/var/lib/containerd"));
        }
    }

    /** The cluster has no login, so an engine on the test's machine must not offer it to the network. */
    static Ports reachableAt(String engineHost, Ports published) {
        if (!List.of("localhost", "127.0.0.1").contains(engineHost)) {
            return published;
        }
        Ports local = new Ports();
        published.getBindings().forEach((port, bindings) -> {
            for (Ports.Binding binding : bindings) {
                local.bind(port, new Ports.Binding("127.0.0.1", binding.getHostPortSpec()));
            }
        });
        return local;
    }

    @Override
    protected void containerIsStarted(InspectContainerResponse container) {
        try {
            for (String image : localImages) {
                load(image);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy the images " + localImages + " into the cluster", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ContainerLaunchException("interrupted while copying the images " + localImages, e);
        }
    }

    /** Testcontainers only logs the output of a failed start, and many tests have no logger. */
    @Override
    protected void waitUntilContainerStarted() {
        try {
            super.waitUntilContainerStarted();
        } catch (ContainerLaunchException e) {
            throw new ContainerLaunchException("the cluster has not started:\n" + getLogs(), e);
        }
    }

    private void load(String image) throws IOException, InterruptedException {
        Path archive = Files.createTempFile("slipway-image", ".tar");
        try (InputStream saved = getDockerClient().saveImageCmd(image).exec()) {
            Files.copy(saved, archive, StandardCopyOption.REPLACE_EXISTING);
            copyFileToContainer(MountableFile.forHostPath(archive), "/opt/image.tar");
        } finally {
            Files.deleteIfExists(archive);
        }
        ExecResult loaded = execInContainer("sh", "-c", "docker load -i /opt/image.tar && rm /opt/image.tar");
        if (loaded.getExitCode() != 0) {
            throw new ContainerLaunchException("the cluster's engine refuses " + image + ": " + loaded.getStderr());
        }
    }
}
