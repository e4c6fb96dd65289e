package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slipway demo ci}. */
@Command(
        name = "ci",
        description = "Demonstrates builds and releases: installs Jenkins and its agent pool, builds a small"
                + " Java service from a local git repository, deploys it, deploys a change, then deploys a"
                + " broken version that is rolled back.",
        footer = {
            "%nExamples:",
            "  slipway demo ci                      Jenkins, downloaded",
            "  slipway demo ci --war jenkins.war    use your own copy, for machines without Internet access",
            "  slipway demo ci --controller hudson  use Hudson from the Maven repository",
            "  slipway demo ci --stop               remove only what the demo created",
            "  slipway demo ci --stop --yes         the same without confirmation"
        })
public final class CiDemoCommand extends ApiCommand {
    /** The available controllers. */
    enum Controller {
        /** Jenkins. */
        jenkins,
        /** Hudson, which is in the Maven repository. */
        hudson
    }

    @Option(names = "--war", paramLabel = "FILE", description = "A jenkins.war to run instead of a downloaded one.")
    private @Nullable Path war;

    @Option(
            names = "--controller",
            paramLabel = "NAME",
            defaultValue = "jenkins",
            description = "jenkins, or hudson from the Maven repository. Default: ${DEFAULT-VALUE}.")
    private Controller controller = Controller.jenkins;

    @Option(
            names = "--stop",
            description = "Remove what the demo created, including data, and stop the cluster that it started."
                    + " Lists everything and asks first.")
    private boolean stop;

    @Mixin
    private Consent consent = new Consent();

    @Mixin
    private final StartOptions start = new StartOptions();

    CiDemoCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (war != null) {
            checkWar(war);
        }
        Path folder = start.home(context());
        Duration limit = start.limit();
        LocalCluster local = new LocalCluster(context(), client(), uri(url()), ClusterProcess.in(folder), limit);
        CiDemo demo = new CiDemo(context(), client(), local, files(folder, uri(url())), limit);
        if (stop) {
            boolean any = demo.stop(consent);
            if (json()) {
                terminal().json(Json.object().with("stopped", any));
            } else {
                terminal().line(any ? "Cleaned up." : "There is nothing to clean up.");
            }
            return;
        }
        demo.run(new CiResources.Wanted(controller, war), url()).print(terminal(), json());
    }

    /**
     * The folder for the demo's files: in the home of the cluster, or a separate one for a cluster with another home.
     */
    private static Path files(Path home, URI url) {
        try {
            URI serves = URI.create(Json.parse(Files.readString(home.resolve("up.json")))
                    .get("url")
                    .text(""));
            if (serves.getPort() != url.getPort()) {
                return home.resolve("demo-ci-" + url.getHost() + "-" + url.getPort());
            }
        } catch (IOException | JsonException | IllegalArgumentException e) {
            // no cluster runs with this home: the demo will start one, or the cluster is on another machine
        }
        return home.resolve("demo-ci");
    }

    private void checkWar(Path file) {
        if (controller == Controller.hudson) {
            throw CommandException.usage("--war is for Jenkins; give either --war or --controller hudson.");
        }
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw CommandException.usage(
                    "cannot read the file '" + file.toAbsolutePath() + "'; expected a jenkins.war.");
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            if (zip.getEntry("WEB-INF/web.xml") != null) {
                return;
            }
        } catch (IOException e) {
            // reported below
        }
        throw CommandException.usage(
                "'" + file.toAbsolutePath() + "' is not a complete war file; expected a jenkins.war.");
    }
}
